package io.rialto.chaos;

import com.google.common.util.concurrent.RateLimiter;
import io.rialto.admin.cluster.Ports;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.client.cli.ClusterFile;
import java.util.HashSet;
import java.util.Set;

/**
 * How fast a load beside a test goes: as fast as it is answered, except while a node's JVM starts.
 * No traffic reaches that node yet, and a full load would only take the CPU from it. Used by one
 * thread.
 */
public final class Pace {
  private static final double RESTING_PER_SECOND = 15;

  private final ProcessCluster cluster;
  private final RateLimiter resting = RateLimiter.create(RESTING_PER_SECOND);

  /** Ids of the processes that have finished starting, or have died before. */
  private final Set<Long> started = new HashSet<>();

  public Pace(ProcessCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns when the next command is due. */
  public void awaitTurn() {
    if (cluster.file().nodes().stream().anyMatch(this::isStarting)) {
      resting.acquire();
    }
  }

  private boolean isStarting(ClusterFile.Node node) {
    if (started.contains(node.processId())) {
      return false;
    }
    if (cluster.isRunning(node.id()) && !Ports.answers(node.raftEndpoint())) {
      return true;
    }
    started.add(node.processId());
    return false;
  }
}
