package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.EntryCosts;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.proto.quotes.SignedQuote;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PriceBoardTest {
  private static final long NOW = 1_790_000_000_000L;

  @Test
  void aQuoteThatWaitsIsNotReplacedAndDelaysNoOtherSymbol() {
    PriceBoard board = new PriceBoard(symbol -> symbol);
    FreshQuote first = quote("ABC", 1);
    FreshQuote second = quote("ABC", 2);
    FreshQuote other = quote("XYZ", 3);
    List.of(first, second, other).forEach(board::addFresh);

    assertThat(board.pollFresh(each -> !each.quote().getSymbol().equals("ABC")))
        .containsExactly(other);
    assertThat(board.pollFresh(any -> true)).containsExactly(first);
    assertThat(board.pollFresh(any -> true)).containsExactly(second);
    assertThat(board.isFresh("ABC")).isFalse();
  }

  private static FreshQuote quote(String symbol, long cents) {
    return new FreshQuote(
        SignedQuote.newBuilder().setSymbol(symbol).setPriceCents(cents).build(), null, true);
  }

  @Test
  void onlyQuotesThatExpiredLongAgoAreForgotten() {
    PriceBoard board = new PriceBoard(symbol -> symbol);
    board.know(Map.of("VALID", NOW - 60_000, "EXPIRED", NOW - 120_000, "OLD", NOW - 120_001));
    board.applied(
        new EntryResult(
            1,
            1,
            NOW,
            new byte[32],
            List.of(),
            EntryCosts.NONE,
            List.of(),
            7,
            6,
            1,
            false,
            Long.MAX_VALUE,
            null));

    assertThat(board.valid("VALID", NOW)).isTrue();
    // What the board has not forgotten is valid at its own time.
    assertThat(board.valid("EXPIRED", NOW - 120_000)).isTrue();
    assertThat(board.valid("OLD", NOW - 120_001)).isFalse();
  }
}
