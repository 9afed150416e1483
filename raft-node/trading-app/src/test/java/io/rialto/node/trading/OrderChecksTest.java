package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.shape.PriceProblems;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderChecksTest {
  private final OrderChecks checks = new OrderChecks();

  OrderChecksTest() {
    checks.follow(List.of("KO", "PEP"));
  }

  private void fail(String symbol, String problem, long now) {
    checks.failed(
        symbol,
        new QuoteUnavailableException(
            "",
            Reason.PAUSED,
            QuoteFailure.newBuilder().setProblem(problem).setRetryAfterMillis(1_000).build()),
        now);
  }

  private PriceHealth health() {
    PriceHealth.Builder health = PriceHealth.newBuilder();
    checks.describe(health);
    return health.build();
  }

  @Test
  void oneSymbolsErrorIsCountedButRaisesNoBanner() {
    fail("KO", PriceProblems.SOURCE_ERROR, 0);
    fail("IBM", PriceProblems.SOURCE_ERROR, 0);
    assertThat(health()).isEqualTo(PriceHealth.newBuilder().setUncheckedSymbols(1).build());
    fail("PEP", PriceProblems.SOURCE_ERROR, 0);
    assertThat(health().getUncheckedReason()).isEqualTo(PriceProblems.SOURCE_ERROR);
    checks.follow(List.of());
    assertThat(health()).isEqualTo(PriceHealth.getDefaultInstance());
  }

  @Test
  void anOrdinaryWaitForASlotIsShownOnlyBesideTheOrder() {
    fail("PEP", PriceProblems.SOURCE_ERROR, 0);
    checks.waitsForBudget("KO", 0);
    checks.waitsForBudget("KO", 179_999);
    assertThat(checks.missing().get(0).getReason()).isEqualTo(PriceProblems.BUDGET);
    assertThat(health()).isEqualTo(PriceHealth.newBuilder().setUncheckedSymbols(1).build());
    checks.waitsForBudget("KO", 180_000);
    assertThat(health().getUncheckedReason()).isEqualTo(PriceProblems.BUDGET);
    checks.priced("KO", "", 181_000);
    checks.waitsForBudget("KO", 250_000);
    assertThat(health().getUncheckedReason()).isEmpty();
  }

  @Test
  void aBudgetThatIsUsedUpForHoursRaisesTheAlarmAtOnce() {
    QuoteFailure.Builder spent =
        QuoteFailure.newBuilder().setProblem(PriceProblems.BUDGET).setRetryAfterMillis(7_200_000);
    checks.failed("KO", new QuoteUnavailableException("", Reason.PAUSED, spent.build()), 0);
    checks.waitsForBudget("KO", 1_000);
    assertThat(health().getUncheckedReason()).isEqualTo(PriceProblems.BUDGET);
  }

  @Test
  void aWaitForTheBudgetIsReportedOnceItIsLongAndLoggedOnce() {
    fail("KO", PriceProblems.BUDGET, 0);
    assertThat(checks.missing()).isEmpty();
    fail("KO", PriceProblems.BUDGET, 9_000);
    assertThat(checks.missing()).hasSize(1);
    assertThat(health()).isEqualTo(PriceHealth.getDefaultInstance());
    fail("KO", PriceProblems.BUDGET, 179_000);
    List<String> log = new ArrayList<>();
    PriceAlarms alarms = new PriceAlarms(log::add);
    for (int halted : List.of(0, 1, 1, 0)) {
      alarms.saw(
          health().toBuilder().setHaltedByMove(halted).setValuationsWaiting(true).build(), 0);
    }
    assertThat(log)
        .satisfiesExactly(
            line -> assertThat(line).contains("not being checked", "budget"),
            line -> assertThat(line).startsWith("Valuations are waiting"),
            line -> assertThat(line).contains("halted 1 symbol."));
    checks.priced("KO", "", 180_000);
    assertThat(checks.missing()).isEmpty();
  }
}
