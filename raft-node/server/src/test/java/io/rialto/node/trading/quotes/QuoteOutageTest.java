package io.rialto.node.trading.quotes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuoteOutageTest {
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
