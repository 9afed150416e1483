package io.rialto.node.cluster.join;

/** How long a node tries to join, and how long the leader keeps an id for it. */
public final class JoinLimits {
  /**
   * How long a joining node waits to become a member. The leader sends it the whole state in that
   * time.
   *
   * @see "Limits: Members, backups and the archive"
   */
  public static final int JOIN_MILLIS_MAX = 600_000;

  /** A node with {@code --wait-for-cluster} pauses so long between two rounds of questions. */
  public static final int JOIN_RETRY_MILLIS = 1_000;

  /** A member offers an id to no second newcomer for so long. */
  public static final int ID_OFFER_MILLIS = 60_000;

  /** Offers that a member remembers. Beyond them, a newcomer may have to restart for its id. */
  public static final int ID_OFFERS_MAX = 1_000;

  private JoinLimits() {}
}
