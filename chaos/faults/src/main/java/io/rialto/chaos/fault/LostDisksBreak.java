package io.rialto.chaos.fault;

import io.rialto.admin.cluster.Cluster;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ClusterLimits;
import io.rialto.admin.cluster.Folders;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Nodes lose their disks, and whatever started them starts them again by the same command. Mended
 * by the disks, which are found: nothing that was acknowledged is lost, and nobody may have begun
 * anew meanwhile.
 */
final class LostDisksBreak implements Break {

  private final Cluster cluster;

  LostDisksBreak(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void inject(List<String> members) throws IOException, InterruptedException {
    for (String node : members) {
      Members.kill(cluster, node);
    }
    for (String node : members) {
      Folders.moveAll(cluster.dataDirectory(node), kept(node));
    }
    for (String node : members) {
      cluster.launchBlank(node);
    }
    requireNoLeader(members);
  }

  /**
   * Watches for as long as the nodes would take to elect a leader. The time they take to open their
   * ports measures the host's speed and extends the watch. The previous leader takes a moment to
   * notice that it has lost its quorum.
   */
  private void requireNoLeader(List<String> members) throws IOException, InterruptedException {
    long start = System.nanoTime();
    long noticed = start + FaultLimits.MAJORITY_MISSED_MAX.toNanos();
    long deadline = start + FaultLimits.DISKS_LOST_MIN.toNanos();
    boolean opened = false;
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      while (System.nanoTime() < deadline) {
        long elapsed = System.nanoTime() - start;
        if (elapsed < ClusterLimits.START_MAX.toNanos() && !opened) {
          opened = members.stream().noneMatch(this::isStarting);
          deadline = start + 2 * elapsed + FaultLimits.DISKS_LOST_MIN.toNanos();
        }
        requireWaiting(statuses, members);
        Optional<String> leader = statuses.readyLeader();
        if (leader.isPresent() && System.nanoTime() > noticed) {
          throw new ClusterException(
              leader.get()
                  + " leads, though "
                  + String.join(", ", members)
                  + " have lost their data");
        }
        TimeUnit.NANOSECONDS.sleep(FaultLimits.LOOK_EVERY.toNanos());
      }
    }
  }

  /** A blank node with a term takes part in elections, whether or not one has succeeded yet. */
  private static void requireWaiting(NodeStatuses statuses, List<String> members)
      throws ClusterException, InterruptedException {
    for (String node : members) {
      if (statuses.of(node).filter(status -> status.getTerm() > 0).isPresent()) {
        throw new ClusterException(node + " votes, though a majority has lost its data");
      }
    }
  }

  private boolean isStarting(String node) {
    return cluster.isRunning(node) && !Ports.answers(cluster.file().node(node).endpoint());
  }

  @Override
  public void heal(List<String> members) throws IOException, InterruptedException {
    for (String node : members) {
      Members.kill(cluster, node);
      if (Files.isDirectory(kept(node))) {
        Folders.empty(cluster.dataDirectory(node));
        Folders.moveAll(kept(node), cluster.dataDirectory(node));
        Files.delete(kept(node));
      }
    }
    Members.restart(cluster, members);
  }

  private Path kept(String node) {
    return cluster.dataDirectory(node).resolveSibling(node + ".found-later");
  }
}
