package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.audit.Claim;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnoughWorkTest {

  private static final Quota QUOTA = Quota.ofSeconds(120, Scenario.EVERYTHING);
  private static final int KINDS = 20;

  @Test
  void aRunOnTheClockNeedsWorkInProportionToItsLength() {
    assertThat(Quota.ofSeconds(10, Scenario.EVERYTHING)).isEqualTo(new Quota(100, 1, 1));
    assertThat(Quota.ofSeconds(120, Scenario.EVERYTHING)).isEqualTo(new Quota(1_200, 3, 3));
    assertThat(Quota.ofSeconds(3_600, Scenario.EVERYTHING)).isEqualTo(new Quota(36_000, 90, 10));
    assertThat(Quota.ofSeconds(3_600, Scenario.ARCHIVE).faults()).isEqualTo(30);
  }

  @Test
  void aRunThatBrokeNothingProvesNothing() {
    assertThat(failing(5_000, List.of(), 0)).contains("enough was broken", "in enough ways");
  }

  @Test
  void aRunThatAskedForLittleProvesNothing() {
    assertThat(failing(QUOTA.operations() - 1, List.of(), 1)).contains("enough was asked of it");
    assertThat(failing(QUOTA.operations(), List.of(), 1)).doesNotContain("enough was asked of it");
  }

  @Test
  void withoutAFaultThatEndsALeadersTimeNoChangeIsAskedFor() {
    assertThat(EnoughWork.claims(QUOTA, KINDS, 5_000, List.of(), 0))
        .extracting(Claim::claim)
        .doesNotContain("leaders lost their place");
  }

  @Test
  void theClaimsArePrintedInPlainWords() {
    assertThat(EnoughWork.claims(QUOTA, KINDS, 0, List.of(), 0))
        .extracting(Claim::printed)
        .containsExactly(
            "the run had enough operations",
            "the run had enough faults",
            "the run had enough kinds of faults");
  }

  private static List<String> failing(long operations, List<RunFault> runFaults, int changes) {
    return EnoughWork.claims(QUOTA, KINDS, operations, runFaults, changes).stream()
        .filter(claim -> !claim.holds())
        .map(Claim::claim)
        .toList();
  }
}
