package io.rialto.proto.cluster;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The test for "the same cluster" that nodes and tools share. Many clusters have the same id, so it
 * also compares the incarnation: a random number that is drawn when a cluster is founded, restored
 * or recovered. Zero stands for one that is not known.
 */
public final class Incarnations {
  private static final Pattern RESTORED = Pattern.compile("-life-([0-9a-z]{1,11})$");

  private Incarnations() {}

  /** An unknown incarnation differs from none. */
  public static boolean differ(long one, long other) {
    return one != 0 && other != 0 && one != other;
  }

  /** False only if the two nodes are known to belong to different clusters. */
  public static boolean isSameCluster(NodeStatus one, NodeStatus other) {
    return one.getClusterId().equals(other.getClusterId()) && !differ(of(one), of(other));
  }

  /** The incarnation of a node of any release. */
  public static long of(NodeStatus status) {
    return status.hasIncarnation()
        ? status.getIncarnation()
        : of(status.getClusterId(), status.getClusterLife());
  }

  /**
   * The incarnation of a state that may lag. A restored cluster begins with a snapshot of the
   * former incarnation, so there a state counts only if it has the one that the cluster's id names.
   */
  public static long of(String clusterId, long clusterLife) {
    return differ(namedBy(clusterId), clusterLife) ? 0 : clusterLife;
  }

  /**
   * The number at the end of a restored cluster's id, or 0. It proves nothing by itself: an empty
   * cluster can be founded under that id, and early releases numbered their recoveries 2, 3 and so
   * on.
   */
  public static long namedBy(String clusterId) {
    Matcher suffix = RESTORED.matcher(clusterId);
    return suffix.find() ? Long.parseLong(suffix.group(1), Character.MAX_RADIX) : 0;
  }

  /** As in a restored cluster's id. */
  public static String text(long incarnation) {
    return Long.toUnsignedString(incarnation, Character.MAX_RADIX);
  }
}
