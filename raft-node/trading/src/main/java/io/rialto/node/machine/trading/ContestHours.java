package io.rialto.node.machine.trading;

import io.rialto.proto.calls.Rules;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** When the rules allow trading, and when they ask for a closing. Times are log time. */
record ContestHours(Rules rules) {
  static final String CLOSED = "CONTEST_CLOSED";
  static final String DAILY_DEFAULT = "22:00Z";

  private static final String OFF = "off";
  private static final Pattern TIME_OF_DAY =
      Pattern.compile("([01]\\d|2[0-3]):([0-5]\\d)(?:Z|([+-])(0\\d|1[0-4]):([0-5]\\d))");

  static Optional<String> dailyFault(String time) {
    return FieldChecks.unless(
        time.isEmpty() || time.equals(OFF) || TIME_OF_DAY.matcher(time).matches(),
        "the daily closing must be off, or a time with its offset from UTC, such as 22:00Z or 17:00-05:00");
  }

  boolean isOpenAt(long millis) {
    return millis >= rules.getOpensMillis() && !isClosedAt(millis);
  }

  boolean isClosedAt(long millis) {
    return rules.getClosesMillis() != 0 && millis > rules.getClosesMillis();
  }

  /** For how long before its time a closing fetches prices. */
  long windowMillis() {
    return Math.min(2 * rules.getPriceIntervalMillis(), MachineLimits.CLOSING_WINDOW_MILLIS_MAX);
  }

  /** The time of the first daily closing after this one, if there is one before the close. */
  OptionalLong dailyAfter(long millis) {
    Matcher time = TIME_OF_DAY.matcher(rules.getDailyClosing());
    if (!time.matches()) {
      return OptionalLong.empty();
    }
    long offsetMillis = time.group(3) == null ? 0 : millisIn(time, 4);
    long ofDayMillis =
        millisIn(time, 1) + ("-".equals(time.group(3)) ? offsetMillis : -offsetMillis);
    long from = Math.max(millis + 1, rules.getOpensMillis());
    long next = from + Math.floorMod(ofDayMillis - from, Settings.DAY_MILLIS);
    return isClosedAt(next + 1) ? OptionalLong.empty() : OptionalLong.of(next);
  }

  private static long millisIn(Matcher time, int hoursGroup) {
    return (Long.parseLong(time.group(hoursGroup)) * 60
            + Long.parseLong(time.group(hoursGroup + 1)))
        * Settings.MINUTE_MILLIS;
  }
}
