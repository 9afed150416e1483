package io.rialto.node.cluster.peers;

/** The bounds of calls to other nodes beside Raft. */
public final class PeerLimits {
  /**
   * The calls that a follower forwards to the leader at once. The next one gets {@code OVERLOADED},
   * so send heavy load to the leader.
   *
   * @see "Limits: Nodes"
   */
  public static final int FORWARDED_CALLS_MAX = 1_024;

  /**
   * As many of them at most may be command streams or waiting queries, so that short calls find a
   * place.
   */
  public static final int FORWARDED_STREAMS_MAX = 768;

  /** A read replica's barrier, or the leader's question to any member before an upgrade. */
  public static final int REPLICA_CALL_MILLIS_MAX = 3_000;

  /** An operator's leadership transfer waits while its target has more than this left to apply. */
  public static final long SUCCESSOR_LAG_ENTRIES_MAX = 1_000;

  /**
   * How long that transfer waits, while the leader keeps serving. With the transfer itself, that
   * fits a client's default deadline.
   */
  public static final long SUCCESSOR_CATCH_UP_MILLIS_MAX = 20_000;

  /** Every node reports its hash after the first entry at or above each multiple of this. */
  public static final long HASH_REPORT_ENTRIES = 1_000;

  private PeerLimits() {}
}
