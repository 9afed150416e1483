package io.rialto.node.backup;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads times as {@code date} writes them in English: by default, and with {@code -R}, {@code -I},
 * {@code --rfc-3339} or {@code +@%s}. It never guesses between two instants.
 */
final class Times {
  private static final Pattern EPOCH = Pattern.compile("@(\\d{1,12}(?:\\.\\d{1,9})?)");
  private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  /** Up to the end of the time of day; the zone; a year behind it. */
  private static final Pattern ZONED =
      Pattern.compile(
          "(.*?\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?(?: [AP]M)?+)"
              + " ?([-+]\\d\\d(?::?\\d\\d)?|[A-Za-z]{1,5})?( \\d{4})?");

  private static final List<DateTimeFormatter> LOCAL =
      Stream.concat(
              Stream.of(DateTimeFormatter.ISO_LOCAL_DATE_TIME),
              Stream.of(
                      "EEE MMM d H:mm:ss uuuu",
                      "EEE MMM d h:mm:ss a uuuu",
                      "EEE d MMM H:mm:ss uuuu",
                      "EEE d MMM uuuu H:mm:ss",
                      "EEE d MMM uuuu h:mm:ss a",
                      "[EEE, ]d MMM uuuu H:mm:ss")
                  .map(Times::format))
          .toList();

  private Times() {}

  private static DateTimeFormatter format(String pattern) {
    return new DateTimeFormatterBuilder()
        .parseCaseInsensitive()
        .appendPattern(pattern)
        .toFormatter(Locale.US)
        .withResolverStyle(ResolverStyle.STRICT);
  }

  /**
   * Empty if the text is no time.
   *
   * @param here the zone of a time that names none
   * @throws IllegalArgumentException if it can mean several instants, or none; says what to write
   */
  static Optional<Instant> parse(String typed, ZoneId here) {
    String text = typed.replaceAll("[\\s\\h]+", " ").strip();
    Matcher epoch = EPOCH.matcher(text);
    if (epoch.matches()) {
      return Optional.of(
          Instant.ofEpochMilli(new BigDecimal(epoch.group(1)).movePointRight(3).longValue()));
    }
    if (DAY.matcher(text).matches() && local(text + "T00:00").isPresent()) {
      throw new IllegalArgumentException(
          quoted(text) + " is a whole day: add a time, as in " + quoted(text + " 23:59:59"));
    }
    Matcher parts =
        ZONED.matcher(
            text.replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T").replaceFirst("(:\\d\\d),", "$1."));
    if (!parts.matches()) {
      return Optional.empty();
    }
    String zone = parts.group(2);
    try {
      return local(parts.group(1) + (parts.group(3) == null ? "" : parts.group(3)))
          .map(time -> time.toInstant(offset(text, time, zone, here)));
    } catch (DateTimeException noSuchOffset) {
      return Optional.empty();
    }
  }

  private static Optional<LocalDateTime> local(String text) {
    return LOCAL.stream().flatMap(format -> local(text, format).stream()).findFirst();
  }

  private static Optional<LocalDateTime> local(String text, DateTimeFormatter format) {
    try {
      return Optional.of(LocalDateTime.parse(text, format));
    } catch (DateTimeException notSo) {
      return Optional.empty();
    }
  }

  private static ZoneOffset offset(String text, LocalDateTime time, String zone, ZoneId here) {
    if (zone != null && (zone.startsWith("+") || zone.startsWith("-"))) {
      return ZoneOffset.of(zone);
    }
    List<ZoneOffset> offsets =
        zone == null ? here.getRules().getValidOffsets(time) : named(zone, time, here);
    if (offsets.size() == 1) {
      return offsets.get(0);
    }
    if (offsets.isEmpty()) {
      throw new IllegalArgumentException(
          quoted(text)
              + (zone == null
                  ? " does not exist in " + here + ", where the clocks were set forward"
                  : " names the time zone " + zone + ", which is not known for that day")
              + ": write the offset from UTC, as in "
              + time.atZone(here).toOffsetDateTime());
    }
    throw new IllegalArgumentException(
        quoted(text)
            + " is ambiguous, since "
            + (zone == null
                ? "the clocks were set back in " + here
                : "several time zones are called " + zone)
            + ": write "
            + offsets.stream()
                .map(offset -> time.atOffset(offset).toString())
                .collect(Collectors.joining(" or ")));
  }

  /** The offsets that an abbreviation stands for at a time; this host's own zone comes first. */
  private static List<ZoneOffset> named(String abbreviation, LocalDateTime time, ZoneId here) {
    if (Set.of("Z", "UTC", "GMT").contains(abbreviation.toUpperCase(Locale.ROOT))) {
      return List.of(ZoneOffset.UTC);
    }
    List<ZoneOffset> own = offsetsCalled(abbreviation, time, here).toList();
    return !own.isEmpty()
        ? own
        : ZoneId.getAvailableZoneIds().stream()
            .filter(id -> id.contains("/") && !id.startsWith("SystemV/"))
            .flatMap(id -> offsetsCalled(abbreviation, time, ZoneId.of(id)))
            .distinct()
            .sorted()
            .toList();
  }

  private static Stream<ZoneOffset> offsetsCalled(String name, LocalDateTime time, ZoneId zone) {
    return zone.getRules().getValidOffsets(time).stream()
        .filter(
            offset -> {
              boolean isSummer = zone.getRules().isDaylightSavings(time.toInstant(offset));
              return name.equalsIgnoreCase(
                  TimeZone.getTimeZone(zone).getDisplayName(isSummer, TimeZone.SHORT, Locale.US));
            });
  }

  private static String quoted(String text) {
    return "\"" + text + "\"";
  }
}
