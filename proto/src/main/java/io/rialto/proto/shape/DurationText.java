package io.rialto.proto.shape;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as options have them: 90s, 30m, 12h or 7d. */
public final class DurationText {
  private static final Pattern DURATION = Pattern.compile("([1-9][0-9]{0,5})([smhd])");
  private static final String UNITS = "dhms";
  private static final long[] SECONDS = {86_400, 3_600, 60, 1};

  private DurationText() {}

  /** Empty if the text is none. */
  public static Optional<Duration> parse(String text) {
    Matcher parts = DURATION.matcher(text);
    return parts.matches()
        ? Optional.of(
            Duration.ofSeconds(
                Long.parseLong(parts.group(1)) * SECONDS[UNITS.indexOf(parts.group(2))]))
        : Optional.empty();
  }

  /** In the largest unit that divides it; a part of a second is dropped. */
  public static String of(Duration duration) {
    int unit = 0;
    while (duration.toSeconds() % SECONDS[unit] != 0) {
      unit++;
    }
    return duration.toSeconds() / SECONDS[unit] + UNITS.substring(unit, unit + 1);
  }
}
