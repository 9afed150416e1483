package io.rialto.node.machine.chassis;

/**
 * Bounds that decide what the chassis answers; they must be the same on every node.
 *
 * @param sessionsMax open sessions
 * @param sequenceWindow how far a sequence may be above the lowest unanswered one
 * @param requestsMax request ids kept at a time
 */
public record ChassisLimits(int sessionsMax, int sequenceWindow, int requestsMax) {

  public static final ChassisLimits STANDARD =
      new ChassisLimits(10_000, 65_536, ChassisLimits.REQUESTS_MAX);

  /** A session without use ends after this time (docs/concepts/sessions.md). */
  public static final long SESSION_LIFE_MILLIS = 24 * 3_600_000L;

  /** Where room for another is needed, the session unused for longest ends, after this time. */
  public static final long SESSION_SPARED_MILLIS = 600_000;

  /** Request ids that a cluster keeps. */
  public static final int REQUESTS_MAX = 1_000_000;

  /** A request id is kept this long (docs/concepts/sessions.md). */
  public static final long REQUEST_LIFE_MILLIS = 600_000;

  /** A longer step of log time adds only this to steady time ({@link LogClock}). */
  public static final long STEADY_STEP_MILLIS_MAX = 10_000;

  /** So many rewinds of log time are remembered. */
  public static final int REWINDS_KEPT = 100;

  /** Open sessions of one user who is no administrator, from storage format 6 on. */
  public static final int USER_SESSIONS_MAX = 1_000;

  /** Request ids kept for one such user, from format 6 on. */
  public static final int USER_REQUESTS_MAX = 250_000;

  /** Replies kept in the sessions of one such user, from format 6 on: two full windows. */
  public static final int USER_REPLIES_MAX = 131_072;

  /** A session that keeps fewer replies takes commands whatever its user's other sessions keep. */
  public static final int SESSION_REPLIES_SURE = 64;

  /**
   * From format 6 on, an entry stops expiring sessions, and request ids, once it has deleted so
   * many rows of either; the next entry follows at once.
   */
  public static final int EXPIRY_ROWS_MAX = 16_384;

  /** Logins of a user in storage format 5; one more ends the oldest. */
  public static final int LOG_INS_MAX = 16;

  /** The same from format 6 on, for many clients of one user; one more ends the longest unused. */
  public static final int FLEET_LOG_INS_MAX = 1_024;

  /** Valid API keys of one user. They do not count as logins. */
  public static final int USER_API_KEYS_MAX = 100;

  /** Stored invitations. The oldest one that has ended makes room for a new one. */
  public static final int INVITATIONS_MAX = 100;

  /** People who can sign up with one invitation. */
  public static final int INVITATION_SEATS_MAX = 10_000;

  /** The longest life of an invitation. */
  public static final int INVITATION_DAYS_MAX = 365;

  /** Characters of a student's real name. */
  public static final int STUDENT_NAME_LENGTH_MAX = 100;

  /** Characters of a student number. */
  public static final int STUDENT_NUMBER_LENGTH_MAX = 40;

  /** Characters of the name of a student's or an invitation's group. */
  public static final int GROUP_LENGTH_MAX = 40;

  /** Students that one operation changes, and cards that it makes or revokes. */
  public static final int STUDENTS_PER_CALL_MAX = 100;

  /** Users on one page of the class list. */
  public static final int STUDENT_PAGE_MAX = 1_000;

  /** The longest life of a login card. */
  public static final int CARD_DAYS_MAX = 14;

  /** The life of a login link. */
  public static final long LOGIN_LINK_MILLIS = 15 * 60_000;

  /** The state says to so much when a log-in was used last. */
  public static final long LOG_IN_USE_MILLIS = 5 * 60_000;

  /** Different stores that the archive policy may name in the life of the data. */
  public static final int ARCHIVE_STORES_MAX = 64;

  /** Separate ranges of the archive that are recorded as missing, and as declared lost. */
  public static final int ARCHIVE_GAPS_MAX = 1_000;

  /** The shortest retention period of the audit log. */
  public static final long RETENTION_MILLIS_MIN = 60_000;

  /** The longest one. */
  public static final int RETENTION_DAYS_MAX = 36_600;

  /** Events expire in steps, of which a retention period has at most so many. */
  public static final int RETENTION_STEPS = 100;

  /** The shortest such step. */
  public static final long RETENTION_STEP_MILLIS_MIN = 5_000;

  /** After the first archive policy, an entry reads so many names out of older audit blocks. */
  public static final int KNOWN_USERS_PER_ENTRY_MAX = 16_384;

  /** The machine's own transaction numbers start here, above all that clients may give. */
  public static final long FIRST_RUNNING_NUMBER = 1_000_000_000_000L;
}
