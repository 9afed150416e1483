package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.rows.Table;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PriceHistoryTest {
  private final TradingFloor floor = new TradingFloor();

  private void begin(int format) {
    ClusterLife life = new ClusterLife(77, ClusterLife.FIRST_SESSION_MIN, false);
    floor.apply(new Entry(1, 1, life, format, null, "n1", floor.now(), List.of(), List.of()));
  }

  @Test
  void theLatestQuotesOfASymbolAreKeptOldestFirst() {
    begin(6);
    for (int cents = 1; cents <= 300; cents++) {
      floor.later(59_999);
      floor.quote("AB", cents);
    }
    floor.quote("ABC", 999);

    assertThat(PriceHistory.of(floor.state, "AB"))
        .extracting(WatchedQuote::priceCents)
        .isEqualTo(LongStream.rangeClosed(45, 300).boxed().toList());
  }

  @Test
  void formatFiveKeepsNone() {
    begin(0);
    floor.quote("AB", 1);

    assertThat(floor.state.count(Table.PRICES)).isZero();
  }
}
