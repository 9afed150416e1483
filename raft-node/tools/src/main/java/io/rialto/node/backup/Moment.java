package io.rialto.node.backup;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A moment of a cluster's history: after a log entry, or at a log time.
 *
 * @param logIndex the last entry that counts; {@link Long#MAX_VALUE} if the time decides
 * @param logTimeMillis entries that are later do not count; {@link Long#MAX_VALUE} if the index
 *     decides
 */
record Moment(long logIndex, long logTimeMillis) {
  static final Moment LATEST = new Moment(Long.MAX_VALUE, Long.MAX_VALUE);

  private static final Pattern INDEX = Pattern.compile("[0-9]{1,18}");

  /** Not the comma after a weekday ({@code date -R}) or before nanoseconds ({@code date -Ins}). */
  private static final Pattern SEPARATOR =
      Pattern.compile("(?<!Mon|Tue|Wed|Thu|Fri|Sat|Sun),(?!\\d{9}[-+Z])");

  /** Reads moments that are separated by commas, each as {@link #parse} does. */
  static List<Moment> parseAll(String text, ZoneId zone) {
    return SEPARATOR.splitAsStream(text).map(one -> parse(one, zone)).toList();
  }

  /**
   * Reads a log index, or a time as {@link Times} does.
   *
   * @throws IllegalArgumentException if it is neither, or ambiguous
   */
  static Moment parse(String text, ZoneId zone) {
    if (INDEX.matcher(text.strip()).matches()) {
      long index = Long.parseLong(text.strip());
      if (index == 0) {
        throw new IllegalArgumentException("log indexes begin with 1");
      }
      return new Moment(index, Long.MAX_VALUE);
    }
    return Times.parse(text, zone)
        .map(time -> new Moment(Long.MAX_VALUE, time.toEpochMilli()))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "\""
                        + text
                        + "\" is neither a log index nor a time, such as 2026-12-19T18:02:11Z,"
                        + " \"2026-12-19 18:02:11\", or what `LC_ALL=C date` prints"));
  }

  /** Whether an entry, with log time after it, is not later than this moment. */
  boolean includes(long index, long timeMillis) {
    return index <= logIndex && timeMillis <= logTimeMillis;
  }

  @Override
  public String toString() {
    if (equals(LATEST)) {
      return "the latest moment";
    }
    return logIndex == Long.MAX_VALUE
        ? Instant.ofEpochMilli(logTimeMillis).toString()
        : "log index " + logIndex;
  }
}
