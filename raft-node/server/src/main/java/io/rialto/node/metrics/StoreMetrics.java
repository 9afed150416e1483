package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.raft.RaftNode;
import io.rialto.node.store.StoreFigures;
import java.util.function.ToLongFunction;

/** RocksDB: whether it holds writes back, and its memory, which is outside the heap. */
final class StoreMetrics implements MeterBinder {
  private final RaftNode node;

  StoreMetrics(RaftNode node) {
    this.node = node;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    addStalls(registry, "slowed", StoreFigures::slowedWrites);
    addStalls(registry, "stopped", StoreFigures::stoppedWrites);
    addBytes(
        registry,
        "rialto.rocksdb.compaction.due",
        "What compactions have to rewrite; writes are slowed when it is too much.",
        StoreFigures::compactionBytesDue);
    addBytes(
        registry,
        "rialto.rocksdb.block.cache",
        "Memory outside the heap for blocks of files, with what memtables are charged to it.",
        StoreFigures::blockCacheBytes);
    addBytes(
        registry,
        "rialto.rocksdb.memtables",
        "Off-heap memory of memtables that are not flushed yet.",
        StoreFigures::memtableBytes);
    FunctionCounter.builder(
            "rialto.audit.written", this, all -> all.figure(StoreFigures::auditBytesWritten))
        .description("Growth of the audit and access logs, before compression.")
        .baseUnit("bytes")
        .register(registry);
  }

  private void addStalls(
      MeterRegistry registry, String writes, ToLongFunction<StoreFigures> stalls) {
    FunctionCounter.builder("rialto.rocksdb.stalls", this, all -> all.figure(stalls))
        .description("How often RocksDB slowed writes down or stopped them.")
        .tag("writes", writes)
        .register(registry);
  }

  private void addBytes(
      MeterRegistry registry, String name, String description, ToLongFunction<StoreFigures> bytes) {
    Gauge.builder(name, () -> figure(bytes))
        .description(description)
        .baseUnit("bytes")
        .register(registry);
  }

  private double figure(ToLongFunction<StoreFigures> which) {
    StoreFigures store = node.monitor().storeFigures();
    return store == null ? Double.NaN : which.applyAsLong(store);
  }
}
