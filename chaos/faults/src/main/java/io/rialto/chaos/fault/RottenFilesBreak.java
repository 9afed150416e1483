package io.rialto.chaos.fault;

import io.rialto.admin.cluster.Cluster;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.MemberWait;
import io.rialto.admin.cluster.NodeOrders;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A node's files are damaged, while it runs or while it is down. The node must repair itself:
 * healing only asks for the scrub that would otherwise come within a day.
 */
abstract class RottenFilesBreak implements Break {

  private static final Set<String> UNREPAIRED = Set.of("damaged", "rebuilding");

  private final Cluster cluster;
  private final long seed;

  private RottenFilesBreak(Cluster cluster, long seed) {
    this.cluster = cluster;
    this.seed = seed;
  }

  /** One bit of the log. */
  static RottenFilesBreak ofLog(Cluster cluster, long seed) {
    return new RottenFilesBreak(cluster, seed) {
      @Override
      void damage(Path data, Random random) throws IOException {
        FileDamage.flipInLog(LogFiles.below(data), random);
      }
    };
  }

  /**
   * Every table of the live database, which are those of snapshots too: bits flip, or the second
   * half is gone.
   */
  static RottenFilesBreak ofState(Cluster cluster, long seed) {
    return new RottenFilesBreak(cluster, seed) {
      @Override
      void damage(Path data, Random random) throws IOException {
        boolean torn = random.nextBoolean();
        try (Stream<Path> files = Files.walk(data.resolve("live"))) {
          for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
            if (torn) {
              FileDamage.cutShort(table);
            } else {
              FileDamage.flipAllOver(table, random);
            }
          }
        }
      }
    };
  }

  abstract void damage(Path data, Random random) throws IOException;

  @Override
  public void inject(List<String> members) throws IOException, InterruptedException {
    for (String node : members) {
      // A young node's state is in its log alone: a snapshot puts it into tables.
      NodeOrder.takeSnapshot(cluster).inject(List.of(node));
      Path data = cluster.dataDirectory(node);
      // A run damages a disk more often than the daily limit of repairs allows for.
      Files.deleteIfExists(data.resolve("repairs"));
      Random random = new Random(seed);
      if (random.nextBoolean()) {
        Members.kill(cluster, node);
        try {
          damage(data, random);
        } finally {
          cluster.launch(node);
        }
      } else {
        // Only so that no file is renamed or deleted meanwhile.
        cluster.pause(node);
        try {
          damage(data, random);
        } finally {
          cluster.resume(node);
        }
      }
    }
  }

  @Override
  public void heal(List<String> members) throws IOException, InterruptedException {
    try (NodeOrders orders = new NodeOrders(cluster.file());
        NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      for (String node : members) {
        new MemberWait(cluster)
            .await(
                node + " to repair itself",
                List.of(node),
                () ->
                    statuses.of(node).filter(RottenFilesBreak::seemsWhole).isPresent()
                        && scrubsClean(orders, node));
      }
    }
  }

  private static boolean seemsWhole(NodeStatus status) {
    return status.getReady()
        && status.getProblemsList().stream()
            .noneMatch(problem -> UNREPAIRED.contains(problem.getCause()));
  }

  private static boolean scrubsClean(NodeOrders orders, String node) throws InterruptedException {
    try {
      return orders.scrub(node).getDamageCount() == 0;
    } catch (ClusterException restarting) {
      return false;
    }
  }
}
