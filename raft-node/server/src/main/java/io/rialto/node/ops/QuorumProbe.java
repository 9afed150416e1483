package io.rialto.node.ops;

import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;

/**
 * The linearizable read by which a node on an empty directory learns that the others have a quorum.
 * Released nodes send the same request and accept the same codes, so neither may change.
 */
public final class QuorumProbe {

  /** Sent without a token. The account need not exist. */
  public static final SummaryRequest REQUEST =
      SummaryRequest.newBuilder().setUser("nobody").setConsistency(Consistency.STRICT).build();

  private QuorumProbe() {}

  /** A node answers the probe with these codes only after it has committed a barrier. */
  public static boolean provesQuorum(ResultCode code) {
    return switch (code) {
      case OK, UNKNOWN_USER, NOT_LOGGED_IN -> true;
      default -> false;
    };
  }
}
