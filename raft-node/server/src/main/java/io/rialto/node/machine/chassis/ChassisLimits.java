package io.rialto.node.machine.chassis;

/**
 * Bounds that decide what the chassis answers; they must be the same on every node.
 *
 * @param sessionsMax open sessions
 * @param sequenceWindow how far a sequence may be above the lowest unanswered one
 * @param requestsMax request ids kept at a time
 */
public record ChassisLimits(int sessionsMax, int sequenceWindow, int requestsMax) {

  public static final ChassisLimits STANDARD = new ChassisLimits(10_000, 65_536, 1_000_000);

  /** A session without use ends after this time (docs/concepts/sessions.md). */
  public static final long SESSION_LIFE_MILLIS = 24 * 3_600_000L;

  /** Where room for another is needed, the session unused for longest ends, after this time. */
  public static final long SESSION_SPARED_MILLIS = 600_000;

  /** A request id is kept this long (docs/concepts/sessions.md). */
  public static final long REQUEST_LIFE_MILLIS = 600_000;

  /** Logins of a user in storage format 5; one more ends the oldest. */
  public static final int LOG_INS_MAX = 16;

  /** The same from format 6 on, for many clients of one user; one more ends the longest unused. */
  public static final int FLEET_LOG_INS_MAX = 1_024;

  /** The state says to so much when a log-in was used last. */
  public static final long LOG_IN_USE_MILLIS = 5 * 60_000;

  /** The machine's own transaction numbers start here, above all that clients may give. */
  public static final long FIRST_RUNNING_NUMBER = 1_000_000_000_000L;
}
