package io.rialto.node;

import io.rialto.node.ingress.Ingress;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.RaftNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Spares clients an election when the leader is stopped on purpose. */
final class LeadershipTransfer {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

  private LeadershipTransfer() {}

  /**
   * Returns when another node has taken over, or when that is not to be had: the stop goes on in
   * any case.
   *
   * @param others the voters but this node
   */
  static void beforeStop(RaftNode node, Ingress ingress, List<String> others) {
    if (!node.machine().leadership().leading()) {
      return;
    }
    try {
      Optional<String> successor = ingress.peers().successors().among(others);
      if (successor.isPresent()) {
        node.leader()
            .transferLeadership(successor.get())
            .get(Limits.STOP_TRANSFER_MILLIS_MAX, TimeUnit.MILLISECONDS);
        LOG.info("transferred leadership to {} before stopping", successor.get());
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("leadership was not transferred; the others will elect a leader: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
