package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.NodeOrders;
import picocli.CommandLine.Command;

/** {@code cluster lead}. */
@Command(
    name = "lead",
    mixinStandardHelpOptions = true,
    description = "Has the leader hand over to a node; returns when that one leads.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:done", "1:could not be done", "2:bad options"})
final class ClusterLeadVerb extends NodeOrderVerb {

  @Override
  String done() {
    return "made leader";
  }

  @Override
  String next(String id) {
    return status();
  }

  @Override
  void order(NodeOrders orders, String id) throws ClusterException, InterruptedException {
    orders.lead(id);
  }
}
