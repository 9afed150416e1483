package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which moment users name. */
class MomentTest {
  private static final ZoneId ZONE = ZoneOffset.ofHours(2);
  private static final int TRIES = 5_000;
  private static final String LETTERS = "0123456789-:.TZ+ ";

  @Test
  void anIndexOrATimeInAnyOfItsFormsIsReadAsItself() {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    Random random = new Random(seed);
    for (int i = 0; i < TRIES; i++) {
      long index = random.nextLong(1, 1_000_000_000_000L);
      assertThat(Moment.parse(Long.toString(index), ZONE).logIndex()).isEqualTo(index);
      Instant time = Instant.ofEpochSecond(random.nextLong(0, 4_000_000_000L));
      LocalDateTime local = LocalDateTime.ofInstant(time, ZONE);
      for (String text :
          new String[] {
            time.toString(),
            time.atZone(ZONE).toOffsetDateTime().toString(),
            local.toString(),
            local.format(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss"))
          }) {
        assertThat(Moment.parse(text, ZONE).logTimeMillis())
            .as("%s, seed %d", text, seed)
            .isEqualTo(time.toEpochMilli());
      }
    }
  }

  @Test
  void whateverElseIsTypedIsRefusedInWords() {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    Random random = new Random(seed);
    for (int i = 0; i < TRIES; i++) {
      StringBuilder text = new StringBuilder();
      for (int length = random.nextInt(25); length > 0; length--) {
        text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
      }
      try {
        Moment moment = Moment.parse(text.toString(), ZONE);
        assertThat(moment.logIndex() == Long.MAX_VALUE ^ moment.logTimeMillis() == Long.MAX_VALUE)
            .as("%s, seed %d", text, seed)
            .isTrue();
      } catch (IllegalArgumentException refused) {
        assertThat(refused)
            .as("%s, seed %d", text, seed)
            .hasMessageMatching("(?s).*(log index|is a whole day|names the time zone).*");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-5", "yesterday", "18:02", "2026-13-01 00:00", "1e3"})
  void noMomentIsRefused(String text) {
    assertThatThrownBy(() -> Moment.parse(text, ZONE)).hasMessageContaining("log index");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sat Dec  5 13:35:46 UTC 2026",
        "Sat Dec  5 01:35:46 PM UTC 2026",
        "Sat 05 Dec 2026 01:35:46 PM UTC",
        "Sat  5 Dec 13:35:46 GMT 2026",
        "Sat  5 Dec 2026 14:35:46 CET",
        "Sat Dec  5 14:35:46 CET 2026",
        "Sat Dec  5 22:35:46 JST 2026",
        "Sat Dec  5 07:35:46 CST 2026",
        "Sat Dec  5 16:35:46 +03 2026",
        "Sat Dec  5 19:20:46 +0545 2026",
        "Sat, 05 Dec 2026 08:35:46 -0500",
        "2026-12-05 13:35:46+00:00",
        "2026-12-05 14:35:46.000123456+01:00",
        "2026-12-05T13:35:46+00:00",
        "2026-12-05T13:35:46,000123456+00:00",
        "2026-12-05T13:35:46+0000",
        "2026-12-05 13:35:46 UTC",
        "2026-12-05 07:35:46\n",
        "@1796477746",
        "@1796477746.000123456"
      })
  void aTimeIsReadAsDateWritesIt(String text) {
    Moment moment = new Moment(Long.MAX_VALUE, 1_796_477_746_000L);
    ZoneId chicago = ZoneId.of("America/Chicago");

    assertThat(Moment.parseAll(text, chicago)).containsExactly(moment);
    assertThat(Moment.parseAll("7," + text + "," + text, chicago))
        .containsExactly(new Moment(7, Long.MAX_VALUE), moment, moment);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2026-10-25 02:30:00 | write 2026-10-25T02:30+02:00 or 2026-10-25T02:30+01:00",
        "2026-03-29 02:30:00 | does not exist in Europe/Berlin",
        "Sat Dec  5 07:35:46 CST 2026 | several time zones are called CST",
        "Sat Dec  5 07:35:46 XYZ 2026 | time zone XYZ, which is not known",
        "2026-12-05 | is a whole day",
        "7454-65-12 | neither a log index nor a time",
        "05/12/2026 13:35 | neither a log index nor a time",
        "2026-02-30 13:35 | neither a log index nor a time",
        "Sa 5. Dez 14:35:46 CET 2026 | LC_ALL=C date"
      })
  void aTimeThatIsNotOneInstantIsRefusedWithWhatToWrite(String text, String message) {
    assertThatThrownBy(() -> Moment.parse(text, ZoneId.of("Europe/Berlin")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
