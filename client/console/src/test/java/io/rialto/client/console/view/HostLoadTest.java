package io.rialto.client.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.HostFigures;
import org.junit.jupiter.api.Test;

class HostLoadTest {

  @Test
  void aFigureThatIsNotFiniteIsUnknownAndNoOverload() {
    HostFigures withoutTotals =
        HostFigures.newBuilder()
            .setUptimeMillis(1_000)
            .setProcessorMillis(0)
            .setMemoryUsedBytes(1)
            .setDiskUsedBytes(0)
            .setTemperatureCelsius(Double.POSITIVE_INFINITY)
            .build();

    HostLoad load = HostLoad.between(HostFigures.getDefaultInstance(), withoutTotals);

    assertThat(load).isEqualTo(new HostLoad(null, null, null, null, null, null));
    assertThat(load.shares()).isEmpty();
  }
}
