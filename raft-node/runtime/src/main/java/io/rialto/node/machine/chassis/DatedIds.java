package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;

/**
 * Request ids that say when they were made: {@code rialto-t}, 13 digits of log time in
 * milliseconds, a hyphen and 32 hexadecimal digits. Such an id can be forgotten early, because one
 * row tells it from a new one: the latest date that a forgotten id had.
 *
 * <p>After a rewind, new ids have dates that forgotten ones had. Only a date within {@link
 * ChassisLimits#REQUEST_DATE_SKEW_MILLIS} of log time then counts as new.
 */
final class DatedIds {
  /** The date of any other id. */
  static final long UNDATED = -1;

  /**
   * No id is accepted with a date so far ahead that it is younger than this when it is forgotten.
   */
  private static final long FORGOTTEN_AGE_MILLIS_MIN =
      ChassisLimits.REQUEST_LIFE_MILLIS - ChassisLimits.REQUEST_DATE_SKEW_MILLIS;

  private static final String PREFIX = "rialto-t";
  private static final int DATE_DIGITS = 13;
  private static final int LENGTH = PREFIX.length() + DATE_DIGITS + 1 + 32;

  private final Rows rows;
  private long forgottenMillis;

  DatedIds(Rows rows) {
    this.rows = rows;
    forgottenMillis = forgottenMillisIn(rows);
  }

  /** {@link #UNDATED} before the first entry of storage format 11. */
  private static long forgottenMillisIn(StateReader reader) {
    byte[] row = reader.get(Table.REQUESTS, Keys.requestsForgotten());
    return row == null ? UNDATED : new RowDecoder(row).number();
  }

  /** The date in a request id, which may be scoped to its user. */
  static long dateOf(String requestId) {
    int start = requestId.indexOf('\n') + 1;
    if (requestId.length() - start != LENGTH || !requestId.startsWith(PREFIX, start)) {
      return UNDATED;
    }
    int dateStart = start + PREFIX.length();
    int hyphen = dateStart + DATE_DIGITS;
    for (int at = dateStart; at < requestId.length(); at++) {
      char c = requestId.charAt(at);
      boolean fits =
          at == hyphen ? c == '-' : (c >= '0' && c <= '9') || (at > hyphen && c >= 'a' && c <= 'f');
      if (!fits) {
        return UNDATED;
      }
    }
    return Long.parseLong(requestId, dateStart, hyphen, 10);
  }

  /** Whether an id without a recorded reply may have had one. Any thread. */
  static boolean mayBeForgotten(StateReader reader, String requestId) {
    long date = dateOf(requestId);
    return date != UNDATED
        && mayBeForgotten(
            date, forgottenMillisIn(reader), AppliedMark.read(reader).logTimeMillis());
  }

  private static boolean mayBeForgotten(long date, long forgottenMillis, long logTimeMillis) {
    return date <= forgottenMillis && date < logTimeMillis - ChassisLimits.REQUEST_DATE_SKEW_MILLIS;
  }

  /** Whether an id of this date is surely new, if it has no recorded reply. */
  boolean isCurrent(long date, Moment moment) {
    return date <= moment.logTimeMillis() + ChassisLimits.REQUEST_DATE_SKEW_MILLIS
        && !mayBeForgotten(date, forgottenMillis, moment.logTimeMillis());
  }

  /** The answer to an id that is not current. It must never read as "nothing happened". */
  static Answer tooOld() {
    return Answer.rejected(
        Outcome.UNKNOWN_OUTCOME,
        "the request id is too old, or dated ahead of log time; this attempt was not applied, but"
            + " an earlier one may have been");
  }

  /** Earlier formats forgot ids without a note of their dates. */
  void beginEntry(Moment moment) {
    if (forgottenMillis == UNDATED) {
      store(Math.max(0, moment.logTimeMillis() - FORGOTTEN_AGE_MILLIS_MIN));
    }
  }

  /**
   * Notes that an id is forgotten, unless its date could not protect it: it has none, log time was
   * rewound, or an earlier format accepted it unchecked.
   */
  boolean tryToForget(String requestId, Moment moment) {
    long date = dateOf(requestId);
    if (date == UNDATED || date > moment.logTimeMillis() - FORGOTTEN_AGE_MILLIS_MIN) {
      return false;
    }
    if (date > forgottenMillis) {
      store(date);
    }
    return true;
  }

  private void store(long millis) {
    forgottenMillis = millis;
    rows.put(Table.REQUESTS, Keys.requestsForgotten(), new RowEncoder().number(millis).toBytes());
  }
}
