package io.rialto.client.cli;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Log time for people, in the time zone of the machine that prints it. */
final class Moments {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());
  private static final DateTimeFormatter DATE_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEE ", Locale.US).withZone(ZoneId.systemDefault());

  private Moments() {}

  static String time(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  /** As the options take a time. */
  static String withOffset(long millis) {
    return Instant.ofEpochMilli(millis).atZone(DATE_TIME.getZone()).toOffsetDateTime().toString();
  }

  /** Such as {@code Thu 16:00}, for a time within the last week. */
  static String dayAndMinute(long millis) {
    return DAY.format(Instant.ofEpochMilli(millis)) + time(millis).substring(0, "HH:mm".length());
  }

  static String dayAndDateTime(long millis) {
    return DAY.format(Instant.ofEpochMilli(millis)) + dateTime(millis);
  }

  static String dateTime(long millis) {
    return DATE_TIME.format(Instant.ofEpochMilli(millis));
  }
}
