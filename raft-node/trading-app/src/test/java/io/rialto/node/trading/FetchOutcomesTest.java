package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.trading.QueryContext.Fetching;
import io.rialto.node.trading.FetchOutcomes.NextFetch;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.shape.PriceProblems;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The caller begins to wait at 100 s, for prices from 25 s on. */
class FetchOutcomesTest {
  private final FetchOutcomes outcomes = new FetchOutcomes();

  private Fetching outlook(String stock) {
    return outcomes.of(stock, false, 25_000, 100_000, 101_000);
  }

  private void fail(String stock, String problem, int pauseMillis, long logTime) {
    QuoteFailure failure =
        QuoteFailure.newBuilder().setProblem(problem).setRetryAfterMillis(pauseMillis).build();
    outcomes.failed(
        stock,
        new QuoteUnavailableException(problem, QuoteUnavailableException.Reason.PAUSED, failure),
        logTime);
  }

  @Test
  void aFailureCountsOnlyIfItLastsIntoTheWait() {
    fail("OVER", PriceProblems.SOURCE_DOWN, 5_000, 90_000);
    fail("LASTS", PriceProblems.SOURCE_DOWN, 15_000, 90_000);

    assertThat(outlook("OVER")).isEqualTo(new Fetching.Pending(true));
    assertThat(outlook("LASTS")).isEqualTo(new Fetching.Failed(PriceProblems.SOURCE_DOWN));
  }

  @Test
  void theMinutesBudgetIsWaitedForAndTheDaysIsNot() {
    fail("MINUTE", PriceProblems.BUDGET, 60_000, 100_500);
    fail("DAY", PriceProblems.BUDGET, 3_600_000, 100_500);

    assertThat(outlook("MINUTE")).isInstanceOf(Fetching.Pending.class);
    assertThat(outlook("DAY")).isInstanceOf(Fetching.Failed.class);
  }

  @Test
  void aRecentAnswerWithoutANewerPriceEndsTheWait() {
    outcomes.answered("OLD", 24_999);
    outcomes.answered("NEW", 25_000);

    assertThat(outlook("OLD")).isInstanceOf(Fetching.Pending.class);
    assertThat(outlook("NEW")).isInstanceOf(Fetching.Unchanged.class);
  }

  @Test
  void aScheduledStockIsWaitedForUnlessItsTurnIsFarOrItsMarketClosed() {
    outcomes.scheduled(
        Map.of(
            "SOON",
            new NextFetch(160_000, false),
            "FAR",
            new NextFetch(1_000_000, false),
            "CLOSED",
            new NextFetch(1_000_000, true)));

    assertThat(outlook("SOON")).isInstanceOf(Fetching.Pending.class);
    assertThat(outlook("FAR")).isInstanceOf(Fetching.Failed.class);
    assertThat(outlook("CLOSED")).isEqualTo(new Fetching.Quiet(outlook("FAR")));
  }
}
