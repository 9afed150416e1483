package io.rialto.node.lifecycle;

import io.rialto.node.cluster.peers.Successors;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.raft.server.RaftNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spares clients an election when the leader is stopped on purpose.
 *
 * <p>The successor is the most up-to-date healthy follower that answers, or a sick one if all are
 * sick, and the transfer delays the stop by at most 3 s. It is skipped if the followers that answer
 * are no quorum without this node, as when a whole cluster stops.
 */
public final class LeadershipTransfer {
  /** How long a leader that is being stopped waits for a follower to take leadership over. */
  private static final int STOP_TRANSFER_MILLIS_MAX = 2_500;

  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);
  private static final long LOOK_MILLIS = 100;

  private LeadershipTransfer() {}

  /**
   * Returns when another node has taken over, or when that is not to be had: the stop goes on in
   * any case.
   *
   * @param others the voters but this node
   */
  public static void beforeStop(RaftNode node, Ingress ingress, List<String> others) {
    if (!node.machine().leadership().leading()) {
      return;
    }
    try {
      Successors successors = ingress.peers().successors();
      Optional<String> successor = successors.among(others);
      if (successor.isPresent() && transfers(node, successor.get(), successors)) {
        LOG.info("transferred leadership to {} before stopping", successor.get());
      }
    } catch (ExecutionException e) {
      LOG.warn("leadership was not transferred; the others will elect a leader: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** When a whole cluster is stopped, the successor may go just after it has answered. */
  private static boolean transfers(RaftNode node, String successor, Successors successors)
      throws ExecutionException, InterruptedException {
    Future<Void> transfer =
        node.leader()
            .transferLeadership(successor)
            .orTimeout(STOP_TRANSFER_MILLIS_MAX, TimeUnit.MILLISECONDS);
    while (true) {
      try {
        transfer.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        return true;
      } catch (TimeoutException notYet) {
        if (successors.isGone(successor)) {
          LOG.info("{} cannot take leadership over: it has stopped", successor);
          return false;
        }
      }
    }
  }
}
