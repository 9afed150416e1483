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
import org.junit.jupiter.params.provider.ValueSource;

/** Which moment users name. */
class MomentTest {
  private static final ZoneId ZONE = ZoneOffset.ofHours(2);
  private static final int TRIES = 5_000;
  private static final String LETTERS = "0123456789-:.TZ+ ";

  @Test
  void anIndexOrATimeInAnyOfItsFormsIsReadAsItself() {
    long seed = System.nanoTime();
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
    long seed = System.nanoTime();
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
        assertThat(refused).as("%s, seed %d", text, seed).hasMessageMatching("(?s).*log index.*");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-5", "yesterday", "18:02", "2026-13-01 00:00", "1e3"})
  void noMomentIsRefused(String text) {
    assertThatThrownBy(() -> Moment.parse(text, ZONE)).hasMessageContaining("log index");
  }
}
