package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LoadTextTest {

  @Test
  void etcdsRateIsCalledUnbatchedAndPutInNoRatio() {
    assertThat(LoadText.text(new EtcdPeer(800, new Histogram(2), 0)))
        .contains("800 puts a second", "unbatched")
        .doesNotContain("times");
  }
}
