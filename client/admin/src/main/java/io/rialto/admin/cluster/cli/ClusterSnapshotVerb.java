package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.NodeOrders;
import picocli.CommandLine.Command;

/** {@code cluster snapshot}. */
@Command(
    name = "snapshot",
    description = "Makes a node take a snapshot now. Returns when the snapshot is on disk.",
    exitCodeList = {"0:done", "1:the operation failed", "2:invalid options"})
final class ClusterSnapshotVerb extends NodeOrderVerb {

  @Override
  String done() {
    return "took a snapshot of";
  }

  @Override
  String next(String id) {
    return status() + " --json shows each node's snapshotLogIndex";
  }

  @Override
  void order(NodeOrders orders, String id) throws ClusterException, InterruptedException {
    orders.takeSnapshot(id);
  }
}
