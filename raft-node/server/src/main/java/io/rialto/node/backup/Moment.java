package io.rialto.node.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
  private static final List<DateTimeFormatter> LOCAL =
      List.of(
          DateTimeFormatter.ISO_LOCAL_DATE_TIME,
          DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm[:ss[.SSS]]"));

  /**
   * Reads a log index, or a time: with an offset from UTC (2026-12-19T18:02:11Z), or in a zone.
   *
   * @throws IllegalArgumentException if it is neither
   */
  static Moment parse(String text, ZoneId zone) {
    if (INDEX.matcher(text).matches()) {
      long index = Long.parseLong(text);
      if (index == 0) {
        throw new IllegalArgumentException("log indexes begin with 1");
      }
      return new Moment(index, Long.MAX_VALUE);
    }
    return time(text, zone)
        .map(time -> new Moment(Long.MAX_VALUE, time.toEpochMilli()))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "\""
                        + text
                        + "\" is neither a log index nor a time, such as 2026-12-19T18:02:11Z or"
                        + " \"2026-12-19 18:02:11\""));
  }

  private static Optional<Instant> time(String text, ZoneId zone) {
    return Stream.concat(
            instant(() -> OffsetDateTime.parse(text).toInstant()).stream(),
            LOCAL.stream()
                .map(
                    format ->
                        instant(() -> LocalDateTime.parse(text, format).atZone(zone).toInstant()))
                .flatMap(Optional::stream))
        .findFirst();
  }

  private static Optional<Instant> instant(Supplier<Instant> reading) {
    try {
      return Optional.of(reading.get());
    } catch (DateTimeException notSo) {
      return Optional.empty();
    }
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
