package io.rialto.admin.cluster;

import java.util.List;
import java.util.Optional;

/** Tells beforehand when a node's end would be one too many. */
public final class MajorityLoss {

  private MajorityLoss() {}

  /** Whether so few voters need all of them for a majority. */
  public static boolean needsAll(int voters) {
    return voters <= 2;
  }

  /** A warning for a number of voters that survives no failure, or no more than one fewer would. */
  public static Optional<String> ofSize(int voters) {
    if (needsAll(voters)) {
      return Optional.of("warning: " + survivesNone(voters) + "; three survive one");
    }
    if (voters % 2 == 1) {
      return Optional.empty();
    }
    return Optional.of(
        "warning: a cluster of "
            + voters
            + " voters survives no more failures than one of "
            + (voters - 1)
            + ", because a majority is "
            + (voters / 2 + 1)
            + "; use an odd number");
  }

  private static String survivesNone(int voters) {
    return "a cluster of " + (voters == 1 ? "one voter" : "two voters") + " survives no failure";
  }

  /**
   * What it would cost if a member did no more work; empty if a majority is left, or was not there
   * before.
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
    if (!lastOne || !nodes.contains(member)) {
      return Optional.empty();
    }
    if (away == 0) {
      return Optional.of(
          survivesNone(nodes.size())
              + ": without "
              + member
              + " no majority is left, and no command is answered until it is back");
    }
    return Optional.of(
        names
            + (away == 1 ? " is" : " are")
            + " down or paused: without "
            + member
            + " no majority is left, and no command is answered until one of them is back");
  }
}
