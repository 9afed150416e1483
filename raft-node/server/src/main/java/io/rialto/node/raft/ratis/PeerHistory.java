package io.rialto.node.raft.ratis;

import io.rialto.proto.cluster.PeerLink;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides from the checks of one peer whether it is lost, and what to log. That takes two failures
 * in a row, because one may be this node's own pause. Thread-safe.
 */
final class PeerHistory {
  /** How much later than this node a peer may start before the log calls it unreachable. */
  private static final long PEER_START_MILLIS_MAX = 20_000;

  private final PeerLink.Builder link;
  private final long startNanos;
  private boolean hasFailed;
  private boolean wasEverReached;
  private boolean isLossLogged;
  private long latestNanos;
  private long previousNanos;

  PeerHistory(String peer, String address, long startNanos) {
    link = PeerLink.newBuilder().setNodeId(peer).setRaftEndpoint(address);
    this.startNanos = startNanos;
  }

  /** Records a success, and returns the line to log, if any. */
  synchronized Optional<String> reached() {
    boolean isBack = isLossLogged;
    link.setReached(true).clearError();
    wasEverReached = true;
    hasFailed = false;
    isLossLogged = false;
    return isBack ? Optional.of(port() + " is reachable again") : Optional.empty();
  }

  /** Records a failure, and returns the line to log, if any. */
  synchronized Optional<String> failed(String error, long beganNanos) {
    boolean isLost = hasFailed;
    hasFailed = true;
    previousNanos = latestNanos;
    latestNanos = beganNanos;
    link.setReached(false).setError(isLost ? error : "");
    boolean mayBeStarting =
        !wasEverReached
            && TimeUnit.NANOSECONDS.toMillis(beganNanos - startNanos) < PEER_START_MILLIS_MAX;
    if (!isLost || mayBeStarting || isLossLogged) {
      return Optional.empty();
    }
    isLossLogged = true;
    return Optional.of("cannot reach " + port() + ": " + error);
  }

  private String port() {
    return "the Raft port of " + link.getNodeId() + " at " + link.getRaftEndpoint();
  }

  synchronized PeerLink report(long nowNanos) {
    long ageNanos = link.getError().isEmpty() ? 0 : nowNanos - previousNanos;
    return link.setErrorAgeMillis(TimeUnit.NANOSECONDS.toMillis(ageNanos)).build();
  }
}
