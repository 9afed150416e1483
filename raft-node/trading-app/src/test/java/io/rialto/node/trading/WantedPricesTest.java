package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WantedPricesTest {
  private long nanos;
  private final WantedPrices wanted = new WantedPrices(() -> nanos);

  private List<String> take() {
    return wanted.take(symbol -> true).stream().map(WantedPrices.Want::symbol).toList();
  }

  @Test
  void portfoliosDoNotCrowdOutTheRanking() {
    wanted.want("mallory", IntStream.range(0, 2_000).mapToObj(number -> "S" + number).toList());
    wanted.want("", List.of("KO", "PEP"));
    assertThat(take()).containsExactly("KO", "PEP", "S0", "S1");
  }

  @Test
  void aLongWaitForTheBudgetIsReportedUntilAllAreServed() {
    wanted.want("", List.of("KO"));
    wanted.refused(take().get(0), true);
    assertThat(wanted.isWaitingForBudget()).isFalse();
    nanos = TimeUnit.SECONDS.toNanos(10);
    assertThat(wanted.isWaitingForBudget()).isTrue();
    wanted.served(take().get(0), 60_000);
    assertThat(take()).isEmpty();
    assertThat(wanted.isWaitingForBudget()).isFalse();
  }

  @Test
  void symbolsTakeTurnsWithinTheirBoundUntilNobodyLooks() {
    wanted.want("", List.of("A", "B", "C", "D", "E"));
    assertThat(take()).containsExactly("A", "B", "C", "D");
    assertThat(take()).isEmpty();
    wanted.served("A", 1_000);
    wanted.served("B", 60_000);
    wanted.served("C", 60_000);
    wanted.refused("D", false);
    assertThat(take()).isEmpty();
    nanos = TimeUnit.SECONDS.toNanos(5);
    assertThat(take()).containsExactly("D", "E", "A");
    wanted.forgetInFlight();
    nanos = TimeUnit.SECONDS.toNanos(31);
    assertThat(take()).isEmpty();
  }
}
