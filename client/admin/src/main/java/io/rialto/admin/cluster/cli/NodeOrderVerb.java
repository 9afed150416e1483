package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.NodeOrders;
import io.rialto.admin.cluster.ProcessCluster;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Mixin;

/** A subcommand that only sends a call to a node, and so works with {@code --endpoints} too. */
abstract class NodeOrderVerb extends MemberVerb {
  @Mixin private NodesByHand byHand;

  abstract void order(NodeOrders orders, String id) throws ClusterException, InterruptedException;

  /** The command line that shows this cluster's status. */
  final String status() {
    return "./rialto cluster status" + byHand.words();
  }

  @Override
  final String actOn(String said, PrintWriter error) throws IOException, InterruptedException {
    if (!byHand.areMeant()) {
      return super.actOn(said, error);
    }
    try (NodeOrders orders = byHand.orders()) {
      String id = orders.resolve(said);
      orders.requireOwn(id);
      order(orders, id);
      return id;
    }
  }

  @Override
  final void act(ProcessCluster cluster, String id) throws ClusterException, InterruptedException {
    requireNode(cluster, id);
    try (NodeOrders orders = new NodeOrders(cluster.file())) {
      orders.requireOwn(id);
      order(orders, id);
    }
  }
}
