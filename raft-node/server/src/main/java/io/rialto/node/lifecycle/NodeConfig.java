package io.rialto.node.lifecycle;

import io.rialto.node.application.Application;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.repair.RepairOptions;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.transport.Transport;
import java.io.IOException;
import java.time.Duration;

/** What a node runs, and its options, which the caller has checked. */
public record NodeConfig(
    NodeOptions options, RepairOptions repair, Application application, NodeHooks hooks) {
  Transport openTransport() {
    try {
      return hooks.transport().apply(options.transport());
    } catch (IOException e) {
      throw new IllegalArgumentException("--tls: " + e.getMessage(), e);
    }
  }

  public RaftSettings raftSettings(Transport transport) {
    RaftSettings standard = RaftSettings.standard();
    return new RaftSettings(
        Duration.ofMillis(options.electionTimeoutMillisMin()),
        Duration.ofMillis(2 * options.electionTimeoutMillisMin()),
        options.logEntriesKept(),
        options.logSegmentBytes(),
        standard.upkeep().withSnapshotEntries(options.snapshotEntries()),
        transport);
  }

  public StoreOptions storeOptions() {
    return hooks
        .store()
        .apply(
            options
                .memtableBytes()
                .map(StoreOptions::ofMemtables)
                .orElseGet(StoreOptions::standard));
  }
}
