package io.rialto.node.trading.quotes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuoteProxyStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxyWatchTest {
  @Test
  void thePriceModelIsPassedOn() {
    ProxyWatch watch = new ProxyWatch(List.of());

    watch.onNext(QuoteProxyStatus.newBuilder().setPriceModel("legacy").build());

    assertThat(watch.health().getPriceModel()).isEqualTo("legacy");
  }

  @Test
  void aNewTermDoesNotPlanWithTheBudgetOfAnEarlierOne() {
    ProxyWatch watch = new ProxyWatch(List.of());
    watch.onNext(
        QuoteProxyStatus.newBuilder()
            .setHttpSource(HttpSourceStatus.newBuilder().setScheduleLeft(0))
            .build());
    assertThat(watch.budget().filter(HttpSourceStatus::hasScheduleLeft)).isPresent();

    watch.forget();

    assertThat(watch.budget().filter(HttpSourceStatus::hasScheduleLeft)).isEmpty();
  }
}
