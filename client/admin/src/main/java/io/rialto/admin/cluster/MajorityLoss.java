package io.rialto.admin.cluster;

import java.util.List;
import java.util.Optional;

/** Tells beforehand when a node's end would be one too many. */
public final class MajorityLoss {

  private MajorityLoss() {}

  /**
   * What it would cost if a member did no more work, where others are away already; empty if a
   * majority is left, or was not there before.
   */
  public static Optional<String> without(String member, Cluster cluster) throws ClusterException {
    List<String> nodes = cluster.nodes();
    int away = 0;
    StringBuilder names = new StringBuilder();
    for (String node : nodes) {
      if (!cluster.isRunning(node) || cluster.isPaused(node)) {
        names.append(away++ == 0 ? "" : ", ").append(node);
        if (node.equals(member)) {
          return Optional.empty();
        }
      }
    }
    boolean lastOne = nodes.size() - away == nodes.size() / 2 + 1;
    if (away == 0 || !lastOne || !nodes.contains(member)) {
      return Optional.empty();
    }
    return Optional.of(
        names
            + (away == 1 ? " is" : " are")
            + " down or paused: without "
            + member
            + " no majority is left, and no command is answered until one of them is back");
  }
}
