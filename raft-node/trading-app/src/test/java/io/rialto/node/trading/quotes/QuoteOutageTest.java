package io.rialto.node.trading.quotes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuoteOutageTest {
  @Test
  void onlyTheFirstThreeUnansweredRequestsOfAnOutageAreNews() {
    QuoteOutage outage = new QuoteOutage();
    for (int minute = 1; minute <= 10; minute++) {
      outage.symbolFailed("ABC", minute * 60_000_000_000L);
      assertThat(outage.countUnanswered()).isEqualTo(minute <= 3);
    }

    outage.answered();
    assertThat(outage.countUnanswered()).isTrue();
  }

  @Test
  void itBeginsWithTheThirdFailureAndEndsWithAnAnswerOrAMinuteOfSilence() {
    QuoteOutage outage = new QuoteOutage();
    outage.failed(1);
    outage.failed(2);
    assertThat(outage.isOn(2)).isFalse();

    outage.failed(3);
    assertThat(outage.isOn(60_000_000_002L)).isTrue();
    assertThat(outage.isOn(60_000_000_003L)).isFalse();

    outage.answered();
    assertThat(outage.isOn(4)).isFalse();
  }
}
