package io.rialto.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.store.StoreFigures;
import java.util.function.ToLongFunction;

/** RocksDB: whether it holds writes back, and its memory, which is outside the heap. */
final class StoreMetrics implements MeterBinder {
  private static final Metric STALLS =
      Metric.counter(
          "rialto_rocksdb_stalls_total",
          "RocksDB's write stalls, in which writes were slowed or stopped.",
          "writes");
  private static final Metric COMPACTION_DUE =
      Metric.gauge(
          "rialto_rocksdb_compaction_due_bytes",
          "RocksDB's compaction backlog. RocksDB slows writes when it is too large.");
  private static final Metric BLOCK_CACHE =
      Metric.gauge(
          "rialto_rocksdb_block_cache_bytes",
          "Off-heap memory of RocksDB's block cache. It includes the memtables.");
  private static final Metric MEMTABLES =
      Metric.gauge(
          "rialto_rocksdb_memtables_bytes",
          "Off-heap memory of RocksDB's memtables that are not flushed yet.");
  private static final Metric AUDIT_WRITTEN =
      Metric.counter(
          "rialto_audit_written_bytes_total",
          "Growth of the audit and access logs, before compression.");

  private final RaftNode node;

  StoreMetrics(RaftNode node) {
    this.node = node;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    STALLS.register(registry, () -> figure(StoreFigures::slowedWrites), "slowed");
    STALLS.register(registry, () -> figure(StoreFigures::stoppedWrites), "stopped");
    COMPACTION_DUE.register(registry, () -> figure(StoreFigures::compactionBytesDue));
    BLOCK_CACHE.register(registry, () -> figure(StoreFigures::blockCacheBytes));
    MEMTABLES.register(registry, () -> figure(StoreFigures::memtableBytes));
    AUDIT_WRITTEN.register(registry, () -> figure(StoreFigures::auditBytesWritten));
  }

  private double figure(ToLongFunction<StoreFigures> which) {
    StoreFigures store = node.monitor().storeFigures();
    return store == null ? Double.NaN : which.applyAsLong(store);
  }
}
