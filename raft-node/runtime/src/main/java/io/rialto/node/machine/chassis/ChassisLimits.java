package io.rialto.node.machine.chassis;

/**
 * The limits of the state-machine runtime. They affect results, so they must be the same on every
 * node.
 *
 * @param sessionsMax open sessions
 * @param sequenceWindow how far a sequence number may be above the lowest unanswered one
 * @param requestsMax short-lived request ids that are remembered at a time
 */
public record ChassisLimits(int sessionsMax, int sequenceWindow, int requestsMax) {

  public static final ChassisLimits STANDARD =
      new ChassisLimits(10_000, 65_536, ChassisLimits.REQUESTS_MAX);

  /** An idle session expires after this time (docs/concepts/sessions.md). */
  public static final long SESSION_LIFE_MILLIS = 24 * 3_600_000L;

  /** At the limit of sessions, the least recently used is evicted if it has been idle this long. */
  public static final long SESSION_SPARED_MILLIS = 600_000;

  /** Short-lived request ids that a cluster keeps: dated ones, and before format 11 all. */
  public static final int REQUESTS_MAX = 1_000_000;

  /** Such an id is kept this long (docs/concepts/sessions.md). */
  public static final long REQUEST_LIFE_MILLIS = 600_000;

  /** How far a new request id's date may be ahead of log time. */
  public static final long REQUEST_DATE_SKEW_MILLIS = 60_000;

  /** Any other request id is kept this long from format 11 on, unless the state machine chooses. */
  public static final long REQUEST_RETENTION_MILLIS_DEFAULT = 30 * 86_400_000L;

  /** The longest that it can choose. */
  public static final long REQUEST_RETENTION_MILLIS_MAX = 3_650 * 86_400_000L;

  /** Such ids that are kept for one account: as many as client ids. */
  public static final int LASTING_REQUESTS_MAX = 5_000_000;

  /** Those that one entry deletes: more than it can add. */
  public static final int LASTING_REQUESTS_DELETED_MAX = 8_192;

  /** A longer step of log time adds only this to steady time ({@link LogClock}). */
  public static final long STEADY_STEP_MILLIS_MAX = 10_000;

  /** Rewinds of log time that the state remembers. */
  public static final int REWINDS_KEPT = 100;

  /** Open sessions of one user who is not an administrator, from storage format 6 on. */
  public static final int USER_SESSIONS_MAX = 1_000;

  /** Short-lived request ids kept for one such user, from format 6 on. */
  public static final int USER_REQUESTS_MAX = 250_000;

  /** Replies kept in the sessions of one such user, from format 6 on: two full windows. */
  public static final int USER_REPLIES_MAX = 131_072;

  /** A session with fewer retained replies is exempt from {@link #USER_REPLIES_MAX}. */
  public static final int SESSION_REPLIES_SURE = 64;

  /**
   * Rows that one entry deletes to expire sessions, and as many for request ids, from format 6 on.
   * The next entry follows at once, and continues.
   */
  public static final int EXPIRY_ROWS_MAX = 16_384;

  /** Logins of a user in storage format 5; one more ends the oldest. */
  public static final int LOG_INS_MAX = 16;

  /** Logins of a user from format 6 on, where one more evicts the least recently used. */
  public static final int FLEET_LOG_INS_MAX = 1_024;

  /** Valid API keys of one user. They do not count as logins. */
  public static final int USER_API_KEYS_MAX = 100;

  /** Stored invitations. The oldest one that has ended makes room for a new one. */
  public static final int INVITATIONS_MAX = 100;

  /** People who can sign up with one invitation. */
  public static final int INVITATION_SEATS_MAX = 10_000;

  /** The longest lifetime of an invitation. */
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

  /** The longest lifetime of a login card. */
  public static final int CARD_DAYS_MAX = 14;

  /** The lifetime of a login link. */
  public static final long LOGIN_LINK_MILLIS = 15 * 60_000;

  /** The resolution with which the state records a login's last use. */
  public static final long LOG_IN_USE_MILLIS = 5 * 60_000;

  /** Distinct stores that the archive policy may ever name. */
  public static final int ARCHIVE_STORES_MAX = 64;

  /** Separate ranges of the archive that are recorded as missing, and as declared lost. */
  public static final int ARCHIVE_GAPS_MAX = 1_000;

  /** The shortest retention period of the audit log. */
  public static final long RETENTION_MILLIS_MIN = 60_000;

  /** The longest retention period of the audit log. */
  public static final int RETENTION_DAYS_MAX = 36_600;

  /** Audit events expire in steps. A retention period is divided into at most this many. */
  public static final int RETENTION_STEPS = 100;

  /** The shortest such step. */
  public static final long RETENTION_STEP_MILLIS_MIN = 5_000;

  /** User names that one entry collects from older audit blocks, once archiving has begun. */
  public static final int KNOWN_USERS_PER_ENTRY_MAX = 16_384;

  /** Generated transaction numbers start here, above all that a client may choose. */
  public static final long FIRST_RUNNING_NUMBER = 1_000_000_000_000L;
}
