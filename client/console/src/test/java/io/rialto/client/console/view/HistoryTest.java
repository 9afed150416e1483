package io.rialto.client.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HistoryTest {
  private final History history = new History();

  private boolean hasChart(String host, long nowMillis) {
    return history.read("memory", true, nowMillis, host::equals).get("figures").has(host);
  }

  @Test
  void hostsThatLeftADayAgoMakeRoomForNewOnes() {
    for (int host = 0; host < ConsoleLimits.SERIES_MAX; host++) {
      history.add(0, "memory", "host" + host, 1.0);
    }
    long day = TimeUnit.DAYS.toMillis(1);
    history.add(day - 1, "memory", "host0", 1.0);
    history.add(day - 1, "memory", "new", 1.0);
    assertThat(hasChart("new", day - 1)).isFalse();

    history.add(day, "memory", "new", 1.0);

    assertThat(hasChart("new", day)).isTrue();
    assertThat(hasChart("host0", day)).isTrue();
  }
}
