package io.rialto.client.cli;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts times and symbols, as people type them, to the one spelling that nodes accept. */
public final class HumanInput {
  private static final Pattern DATED = Pattern.compile("(?i)(\\d{4}-\\d\\d-\\d\\d)(?:T|\\h++)(.+)");
  private static final Pattern TIME =
      Pattern.compile(
          "(?i)(?<hour>\\d\\d?)(?<rest>:[0-5]\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)?\\h*+"
              + "(?:(?<half>[AP])\\.?M\\.?)?\\h*+"
              + "(?:(?<utc>Z|UTC)|(?<hours>[-+]\\d\\d)(?::?(?<minutes>\\d\\d))?)?");

  private HumanInput() {}

  /** {@code AAPL} for {@code $AAPL}. No valid symbol has a dollar sign. */
  public static String symbol(String text) {
    return text.length() > 1 && text.startsWith("$") ? text.substring(1) : text;
  }

  /** Milliseconds since the Unix epoch; empty unless it is a time after 1970 with its offset. */
  public static Optional<Long> millis(String text) {
    Matcher dated = DATED.matcher(text.strip());
    String iso = dated.matches() ? dated.group(1) + "T" + timeOfDay(dated.group(2)) : text;
    try {
      return Optional.of(OffsetDateTime.parse(iso).toInstant().toEpochMilli())
          .filter(millis -> millis > 0);
    } catch (DateTimeException | ArithmeticException malformed) {
      return Optional.empty();
    }
  }

  /**
   * {@code 16:30-04:00} for {@code 4:30 PM -0400}; the offset is optional. Other text stays as it
   * is, also {@code 4:30}, which could mean either half of the day.
   */
  public static String timeOfDay(String text) {
    Matcher time = TIME.matcher(text.strip());
    if (!time.matches()) {
      return text;
    }
    int hour = Integer.parseInt(time.group("hour"));
    String half = time.group("half");
    String rest = time.group("rest");
    boolean isClear =
        half == null ? time.group("hour").length() == 2 && rest != null : hour >= 1 && hour <= 12;
    if (!isClear) {
      return text;
    }
    int ofDay = half == null ? hour : (hour % 12) + (half.equalsIgnoreCase("P") ? 12 : 0);
    return String.format(Locale.ROOT, "%02d%s%s", ofDay, rest == null ? ":00" : rest, offset(time));
  }

  private static String offset(Matcher time) {
    if (time.group("hours") == null) {
      return time.group("utc") == null ? "" : "Z";
    }
    return time.group("hours") + ":" + Optional.ofNullable(time.group("minutes")).orElse("00");
  }
}
