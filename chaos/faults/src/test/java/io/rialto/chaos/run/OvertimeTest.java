package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.check.AllowedGaps;
import io.rialto.chaos.check.Coverage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OvertimeTest {
  private final List<String> said = new ArrayList<>();
  private final CountDownLatch ending = new CountDownLatch(1);
  private final Queue<Coverage> counts =
      new ArrayDeque<>(List.of(lacking("BUY", "SELL"), lacking("SELL"), lacking()));

  @Test
  void theLoadGoesOnUntilOnlyAllowedGapsRemain() throws Exception {
    await(Duration.ofMinutes(1));

    assertThat(counts).containsExactly(lacking());
    assertThat(said).containsExactly("the load goes on for up to 60 s, to cover BUY");
  }

  @Test
  void aGapThatStaysOpenDoesNotKeepTheRunBeyondTheLimit() throws Exception {
    await(Duration.ZERO);

    assertThat(counts).hasSize(2);
  }

  @Test
  void aRunThatIsToldToEndHasNoOvertime() throws Exception {
    ending.countDown();

    await(Duration.ofMinutes(1));

    assertThat(said).isEmpty();
  }

  private void await(Duration limit) throws IOException, InterruptedException {
    new Overtime(new AllowedGaps(List.of("SELL"), false), limit, ending, said::add)
        .await(counts::remove);
  }

  private static Coverage lacking(String... names) {
    return new Coverage(
        List.of(),
        Stream.of(names).map(name -> new Coverage.Gap(name, "never called", false)).toList(),
        List.of());
  }
}
