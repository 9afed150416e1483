package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HumanInputTest {
  @ParameterizedTest
  @CsvSource({
    "4:30 PM, 16:30",
    "12am, 00:00",
    "12:05 p.m. utc, 12:05Z",
    "17:00+00:00, 17:00+00:00",
    "4:30, 4:30",
    "16, 16",
    "13:00 PM, 13:00 PM",
    "off, off"
  })
  void aTimeOfDayIsNeverGuessed(String typed, String sent) {
    assertThat(HumanInput.timeOfDay(typed)).isEqualTo(sent);
  }

  @Test
  void everySpellingOfATimeIsTheSameInstant() {
    Random random = new Random(104);
    for (int round = 0; round < 300; round++) {
      long millis = 60_000L * random.nextInt(1, 100_000_000);
      OffsetDateTime time =
          Instant.ofEpochMilli(millis)
              .atOffset(ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 57)));
      for (String pattern : List.of(" HH:mmXXX", " HH:mm:ss xx", " h:mm a X", "'t'hh:mmaxxx")) {
        String text = DateTimeFormatter.ofPattern("uuuu-MM-dd" + pattern, Locale.US).format(time);
        assertThat(HumanInput.millis(text)).as(text).contains(millis);
        assertThat(HumanInput.millis(text.substring(0, random.nextInt(17)))).isEmpty();
        assertThat(
                HumanInput.millis(
                    new StringBuilder(text).insert(random.nextInt(text.length()), '?').toString()))
            .isEmpty();
      }
    }
  }
}
