package io.rialto.client.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OverloadDetectorTest {

  private final OverloadDetector overload = new OverloadDetector();

  private Map<String, Set<String>> follow(double processor) {
    return overload.follow(Map.of("n1", new HostLoad(processor, 0.5, 0.5, 0.0, null, null)));
  }

  @Test
  void onlyWhatLastsMatters() {
    for (int second = 1; second < ConsoleLimits.PATIENCE_SECONDS; second++) {
      assertThat(follow(0.95)).isEmpty();
    }
    assertThat(follow(0.95)).isEqualTo(Map.of("n1", Set.of("processor")));
    assertThat(follow(0.5)).isEmpty();
    assertThat(follow(0.95)).as("it begins anew").isEmpty();
  }
}
