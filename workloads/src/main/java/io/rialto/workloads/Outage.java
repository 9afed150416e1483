package io.rialto.workloads;

import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.Set;

/**
 * How long a replay's cluster has served nothing. Only a failed command shows an outage: until it
 * ends, the client may be retrying refusals. Used by the replay's one thread.
 */
final class Outage {

  /** What the client reports by itself, and what nodes without a quorum say. */
  private static final Set<ResultCode> UNSERVED =
      Set.of(ResultCode.UNAVAILABLE, ResultCode.UNKNOWN_OUTCOME, ResultCode.NOT_LEADER);

  private long sinceNanos = System.nanoTime();
  private boolean isSeen;

  void landed(ResultCode code, long sentNanos, long endNanos) {
    if (!UNSERVED.contains(code)) {
      isSeen = false;
      sinceNanos = endNanos;
    } else if (!isSeen) {
      isSeen = true;
      // Time in which nothing was asked does not count.
      sinceNanos += Math.max(0, sentNanos - sinceNanos);
    }
  }

  boolean hasLasted(Duration time) {
    return isSeen && Duration.ofNanos(System.nanoTime() - sinceNanos).compareTo(time) >= 0;
  }
}
