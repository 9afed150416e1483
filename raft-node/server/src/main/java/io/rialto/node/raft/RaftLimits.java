package io.rialto.node.raft;

/** The bounds of replication, elections and the comparison of replicas. */
public final class RaftLimits {
  /** How long a peer's Raft port has to answer a check, also on an overloaded host. */
  public static final long PEER_CHECK_MILLIS_MAX = 10_000;

  /** Characters of a check's error, which may quote whatever listens at the address. */
  public static final int PEER_ERROR_LENGTH_MAX = 300;

  /**
   * The read replicas of a cluster. The leader sends the log to each of them itself.
   *
   * @see "Limits: Members, backups and the archive"
   */
  public static final int READ_REPLICAS_MAX = 16;

  /** Connections to the Raft port, if the open-file limit allows. A peer needs a few. */
  public static final int RAFT_CONNECTIONS_MAX = 512;

  /**
   * The connections to the Raft port however low the open-file limit is: each other voter holds
   * three.
   */
  public static final int RAFT_CONNECTIONS_MIN = 40;

  /** The silence after which one of those gets a ping, and the time that it has to answer. */
  public static final int RAFT_PING_SECONDS = 30;

  /** Entries submitted and not yet applied; the second only for much. */
  public static final int ENTRIES_IN_FLIGHT_MAX = 2;

  /**
   * A node counts as slow if its fsyncs, or its waits for a CPU, take this many times as long as
   * its peers' and at least 20 ms.
   */
  public static final int SLOW_FACTOR = 5;

  /** Shorter ones never make it slow. */
  public static final long SLOW_MILLIS_MIN = 20;

  /** A node is judged by this many samples of a second each. */
  public static final int SLOW_WINDOW_SECONDS = 10;

  /** The pause between a sick leader's attempts to hand over doubles up to this. */
  public static final long HAND_OVER_BACKOFF_MILLIS_MAX = 60_000;

  /**
   * How long the loss of a leader's connections counts; after it a majority's silence has to tell.
   */
  public static final long LEADER_LOSS_MILLIS_MAX = 1_000;

  /**
   * A node that completes neither a log entry nor a custom rule for this long is not ready, and a
   * leader that has entries to apply hands leadership over.
   */
  public static final long APPLIED_MILLIS_MAX = 5_000;

  /**
   * A leader steps down when Ratis has refused its entries for so long without a reason. That is
   * several times a leadership transfer's timeout, and costs one election.
   */
  public static final long REFUSED_MILLIS_MAX = 10_000;

  /** And after the first entry of each such stretch of log time. */
  public static final long HASH_REPORT_MILLIS = 5_000;

  /** Log indexes whose reports a node keeps; a disputed one is never dropped. */
  public static final int HASH_INDEXES_MAX = 64;

  /**
   * Steady time without a dispute after which an installed snapshot counts as confirmed. Several
   * rounds of reports, so that a divergence in the snapshot has become a dispute by then.
   */
  public static final long COPY_UNCONFIRMED_MILLIS = 30_000;

  private RaftLimits() {}
}
