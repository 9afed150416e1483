package io.rialto.node.sequencer;

/** The bounds of waiting commands, of log entries and of backpressure. */
public final class SequencerLimits {
  /**
   * The sequence numbers that a session may use from its lowest unanswered one on. This bounds the
   * replies that the cluster retains for it.
   *
   * @see "Limits: Sessions, request ids and logins"
   */
  public static final int SEQUENCE_WINDOW = 65_536;

  /**
   * How far an attempt's timestamp ({@code sent_millis}, or {@code Rialto-Sent-Millis} in HTTP) may
   * be from log time, in either direction. It keeps a delayed attempt from arriving after its
   * request id has expired.
   *
   * @see "Limits: Sessions, request ids and logins"
   */
  public static final long REQUEST_SKEW_MILLIS_MAX = 25_000;

  /**
   * A command that waits for a price is sent back so long before its attempt's deadline, or a
   * quarter of the attempt's time if that is less.
   */
  public static final int DEADLINE_MARGIN_MILLIS_MAX = 1_000;

  /**
   * A request id, which the cluster stores with the command's reply.
   *
   * @see "Limits: Values"
   */
  public static final int REQUEST_ID_LENGTH_MAX = 64;

  /**
   * The commands in flight on a node, over all callers, which then take about 40 MB. Beyond it,
   * callers that have many in flight get {@code OVERLOADED}.
   *
   * @see "Limits: Nodes"
   */
  public static final int COMMANDS_UNANSWERED_MAX = 65_536;

  /**
   * The commands above 2 KiB that are in flight on a node, and as much again for queries. One user
   * may have half of it, and so may all callers without a login together.
   *
   * @see "Limits: Nodes"
   */
  public static final int LARGE_REQUESTS_BYTES_MAX = 33_554_432;

  /**
   * One user's share of {@link #LARGE_REQUESTS_BYTES_MAX}, or that of all callers without a login.
   */
  public static final int USER_LARGE_REQUESTS_BYTES_MAX = 16_777_216;

  /**
   * Commands of one stream that are taken whatever the others have under way: who asks for little
   * is not turned away because somebody asks for much.
   */
  public static final int STREAM_UNANSWERED_SURE = 64;

  /** Operations in one log entry. */
  public static final int ENTRY_OPERATIONS_MAX = 4_096;

  /** Bytes that the sequencer puts into one log entry. */
  public static final int ENTRY_BYTES_MAX = 512 * 1024;

  /** One change of the class list: 100 students with the longest texts, in any script. */
  public static final int STUDENTS_BYTES_MAX = 160 * 1024;

  /** Quotes in one log entry. */
  public static final int ENTRY_QUOTES_MAX = 64;

  /** Operations that must wait before an entry is submitted while another is under way. */
  public static final int ENTRY_AHEAD_OPERATIONS_MIN = 1_024;

  /** Applied entries whose replies are not built yet; then the leader waits with the next. */
  public static final int ENTRIES_UNANSWERED_MAX = 8;

  /**
   * How long the rules of one log entry's commands should take, by the leader's measurements. It
   * rejects nothing: the first command is always taken, and further ones go into a later entry.
   *
   * @see "Limits: Custom state machines"
   */
  public static final int ENTRY_RULE_MILLIS = 100;

  /** Custom commands of one type that an entry takes after a pause, if they are cheap enough. */
  public static final int CUSTOM_WINDOW_MIN = 16;

  /** A larger window ends after this time without an entry that uses a quarter of it. */
  public static final int CUSTOM_WINDOW_MILLIS = 1_000;

  /**
   * The methods of a state machine that have metrics of their own, which bounds the number of time
   * series.
   *
   * @see "Limits: Custom state machines"
   */
  public static final int METRIC_METHODS_MAX = 128;

  /**
   * A leader that applied so many operations since its last look at the others looks again at once,
   * five times a second.
   */
  public static final int PACE_BUSY_OPERATIONS = 1_000;

  /** A follower may be so many operations behind and costs nothing. */
  public static final long PACE_FREE_OPERATIONS = 8_192;

  /**
   * A follower may be behind by custom rules that take the leader so long without causing
   * backpressure. They count as {@link #PACE_FREE_OPERATIONS}.
   */
  public static final long PACE_FREE_RULE_MILLIS = 1_000;

  /** From so many on the leader waits as long as it ever does. */
  public static final long PACE_FULL_OPERATIONS = 65_536;

  /** How long it waits for a follower after an entry, at most. */
  public static final long PACE_HOLD_MILLIS_MAX = 250;

  /** What a follower said of itself counts for this long. */
  public static final long PACE_READING_MILLIS_MAX = 1_000;

  /** How long the leader waits for a follower that lags while a quorum keeps up. */
  public static final long PACE_STRAGGLER_MILLIS_MAX = 5_000;

  /** Reports in one log entry; each is about 60 bytes. */
  public static final int ENTRY_HASH_REPORTS_MAX = 32;

  /** When to send again while the voters' hashes are in dispute. */
  public static final int RETRY_DISPUTE_MILLIS = 1_000;

  /** How far into a user's queue the leader looks for prices to fetch ahead. */
  public static final int LOOK_AHEAD_COMMANDS_MAX = 256;

  /** When to send again to a node that does not know a leader, or was about to stop. */
  public static final int RETRY_SOON_MILLIS = 100;

  /** When to send again to a node whose queues are full. */
  public static final int RETRY_OVERLOADED_MILLIS = 250;

  /** When to send again to a node whose disk is nearly full. */
  public static final int RETRY_DISK_MILLIS = 1_000;

  private SequencerLimits() {}
}
