package io.rialto.node.ingress.reads;

/** The bounds of reads, queries and dumps. */
public final class ReadLimits {
  /** Threads that read single accounts. */
  public static final int READ_THREADS = 2;

  /**
   * A query that has run for this long is slow. Its thread is replaced, and identical queries get
   * {@code OVERLOADED} until it returns.
   */
  public static final long QUERY_SLOW_MILLIS = 1_000;

  /**
   * A query that has not returned after this time is rejected with {@code RULE_FAILED}. From 4
   * seconds on, its wait included, it is also rejected just before its call's deadline. Once it has
   * run for a second, identical queries get {@code OVERLOADED}.
   *
   * @see "Limits: Custom state machines"
   */
  public static final long QUERY_MILLIS_MAX = 8_000;

  /**
   * A custom query that has taken so long, with its wait, is also rejected just before its call's
   * deadline. The SDKs allow 5 s.
   */
  public static final long QUERY_MILLIS_SURE = 4_000;

  /**
   * How long a node holds one call of a query that waits for a change. The SDKs and the HTTP API
   * wait longer by calling again.
   *
   * @see "Limits: Custom state machines"
   */
  public static final int QUERY_WAIT_MILLIS_MAX = 3_000;

  /**
   * The dumps and reads of all accounts that run on a node at once, each on a thread of its own. Up
   * to 16 more wait.
   *
   * @see "Limits: Nodes"
   */
  public static final int SCANS_MAX = 4;

  /** Dumps and readings of all accounts that wait for a thread. */
  public static final int SCANS_WAITING_MAX = 16;

  /**
   * How long the reader of a dump may stall. It then loses the dump, which pins a view of the
   * state.
   *
   * @see "Limits: Nodes"
   */
  public static final int SCAN_STALL_MILLIS_MAX = 60_000;

  /** Bytes of one chunk of a dump. */
  public static final int DUMP_CHUNK_BYTES = 64 * 1024;

  /** Log entries in one page of a user's audit log. */
  public static final int DUMP_PAGE_ENTRIES_MAX = 10_000;

  /** Entries with nothing but quotes that such a page skips, if it leaves quotes out. */
  public static final int DUMP_SKIPPED_ENTRIES_MAX = 250_000;

  /**
   * The long polls for events and the waiting queries on one node, which leaves room for other
   * queries. A further one does not wait: it gets its events if there are any, and is otherwise
   * told to ask again in a second.
   *
   * @see "Limits: Nodes"
   */
  public static final int EVENT_POLLS_MAX = 3_072;

  /**
   * The long polls and waiting queries of one user who is not an administrator, which is half of
   * that user's share of queries.
   *
   * @see "Limits: Nodes"
   */
  public static final int EVENT_POLLS_PER_USER_MAX = 128;

  /** When a poll beyond those limits should ask again. */
  public static final int RETRY_EVENT_POLL_MILLIS = 1_000;

  private ReadLimits() {}
}
