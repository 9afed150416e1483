package io.rialto.chaos.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The examples of docs/concepts/closings.md. Times are in seconds from the closing's. */
class ClosingPriceRuleTest {
  private static final long CLOSE_MILLIS = 1_790_000_000_000L;
  private final ClosingPriceRule rule = new ClosingPriceRule();
  private final List<ClosingPrice> quoted = new ArrayList<>();

  ClosingPriceRuleTest() {
    rule.rulesAre(ReplayedSettings.DEFAULTS.toBuilder().setDailyClosing("off").build(), 1);
  }

  @Test
  void onADelayedFeedOnlyTheLastPriceUpToItsTimeIsAllowed() {
    fetch(797, -103, 10);
    fetch(857, -43, 20);
    fetch(917, 17, 30);
    fetch(977, 77, 40);
    assertThat(allowedCents()).containsExactly(20L);
  }

  @Test
  void onAClosedMarketOnlyTheFirstFetchAfterTheDelayIsAllowed() {
    fetch(-100, -10_800, 10);
    fetch(-40, -10_800, 20);
    fetch(1_801, -10_800, 30);
    fetch(1_861, -10_800, 40);
    assertThat(allowedCents()).containsExactly(30L);
  }

  @Test
  void afterAnOutageOnlyTheFirstPriceIsAllowed() {
    fetch(-121, -121, 10);
    fetch(3_600, 3_600, 20);
    fetch(3_660, 3_660, 30);
    assertThat(allowedCents()).containsExactly(20L);
  }

  private void fetch(long fetched, long dated, long cents) {
    AuditEvent.QuoteServer quote =
        new AuditEvent.QuoteServer(millis(fetched), "p", 1, cents, "A", "", millis(dated), "");
    rule.scheduled("A", new ClosingPriceRule.Fetch(quote, millis(fetched), millis(fetched - 1)));
    quoted.add(
        ClosingPrice.newBuilder()
            .setSymbol("A")
            .setStatus("fetched")
            .setPriceCents(cents)
            .setPriceTimeMillis(millis(dated))
            .build());
  }

  private List<Long> allowedCents() {
    Closing closing =
        Closing.newBuilder().setTimeMillis(CLOSE_MILLIS).setValuedMillis(millis(4_000)).build();
    return quoted.stream()
        .filter(price -> rule.allows(closing, price, 0))
        .map(ClosingPrice::getPriceCents)
        .toList();
  }

  private static long millis(long seconds) {
    return CLOSE_MILLIS + 1_000 * seconds;
  }
}
