package io.rialto.proto.shape;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DurationTextTest {
  @Test
  void whatIsReadIsWrittenAsTheSameDurationAndNoTextThrows() {
    Random random = new Random(47);
    for (int run = 0; run < 5_000; run++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(9), 0, 12).forEach(at -> text.append("01369smhd-. ".charAt(at)));
      DurationText.parse(text.toString())
          .ifPresent(read -> assertThat(DurationText.parse(DurationText.of(read))).contains(read));
    }
    assertThat(DurationText.parse("30d")).contains(Duration.ofDays(30));
    assertThat(DurationText.of(Duration.ofMinutes(90))).isEqualTo("90m");
  }
}
