package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterFile;
import io.rialto.proto.cluster.ClusterCensus;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.shape.NodeIds;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which member a user means: a number ({@code 1}), an id ({@code n1}, {@code quote-proxy}), {@code
 * leader}, or {@code follower} for any node that runs and does not lead.
 */
public final class NodeChoice {

  private NodeChoice() {}

  /** The member's id; the exception names what there is. */
  public static String resolve(String said, ProcessCluster cluster)
      throws ClusterException, InterruptedException {
    String word = said.toLowerCase(Locale.ROOT);
    return switch (word) {
      case "leader" -> leader(cluster.file(), Optional.empty());
      case "follower" -> follower(cluster.file(), Optional.empty(), cluster::isRunning);
      default -> named(word, cluster.members());
    };
  }

  /** The same among nodes whose processes are elsewhere. Their ids may have capitals. */
  static String resolve(String said, ClusterFile cluster, Optional<ClusterCensus> discovered)
      throws ClusterException, InterruptedException {
    List<String> ids = cluster.nodes().stream().map(ClusterFile.Node::id).toList();
    if (ids.contains(said)) {
      return said;
    }
    String word = said.toLowerCase(Locale.ROOT);
    try (NodeStatuses statuses = new NodeStatuses(cluster, discovered)) {
      return switch (word) {
        case "leader" -> leader(cluster, discovered);
        case "follower" -> {
          Map<String, NodeStatus> answers = statuses.all();
          yield follower(
              cluster,
              discovered,
              id -> answers.containsKey(id) && !NodeStatuses.isReadReplica(id, answers.get(id)));
        }
        default -> named(word, ids);
      };
    }
  }

  private static String named(String word, List<String> members) throws ClusterException {
    return NodeIds.meant(word, members)
        .orElseThrow(
            () ->
                new ClusterException(
                    "no "
                        + word
                        + " in this cluster; there are "
                        + String.join(", ", members)
                        + ", leader, follower"));
  }

  private static String leader(ClusterFile cluster, Optional<ClusterCensus> discovered)
      throws ClusterException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster, discovered)) {
      return statuses.requireReadyLeader();
    }
  }

  private static String follower(
      ClusterFile cluster, Optional<ClusterCensus> discovered, Predicate<String> isRunning)
      throws ClusterException, InterruptedException {
    String leader = leader(cluster, discovered);
    Optional<String> follower =
        cluster.voters().stream()
            .map(ClusterFile.Node::id)
            .filter(id -> !id.equals(leader) && isRunning.test(id))
            .findFirst();
    return follower.orElseThrow(() -> new ClusterException("no follower is running"));
  }
}
