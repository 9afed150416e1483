package io.rialto.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepairBudgetTest {
  @TempDir Path directory;

  private RepairBudget atHour(long hour) {
    return new RepairBudget(directory, 2, () -> Instant.EPOCH.plus(Duration.ofHours(hour)));
  }

  @Test
  void repairsAreCountedAcrossRestartsForADay() throws IOException {
    atHour(1).spend();
    assertThat(atHour(2).objection()).isEmpty();
    atHour(2).spend();

    assertThat(atHour(24).objection().orElseThrow()).contains("has used its 2 repairs");
    assertThat(atHour(25).objection()).isEmpty();
  }

  @Test
  void repairsUnderAClockThatWasAYearAheadBlockNone() throws IOException {
    atHour(9_000).spend();
    atHour(9_000).spend();

    assertThat(atHour(1).objection()).isEmpty();
  }
}
