package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

class RequestTimeoutsTest {
  private static final TimeDuration TIMEOUT = TimeDuration.valueOf(10, TimeUnit.NANOSECONDS);

  private final List<String> events = new ArrayList<>();
  private long now;
  private final RequestTimeouts timeouts = new RequestTimeouts(() -> now);

  @Test
  void eachRunsOnceWhenItIsDueEvenIfAnEarlierOneFails() {
    timeouts.<IOException>onTimeout(
        TIMEOUT,
        () -> {
          throw new IOException("first");
        },
        failure -> events.add(failure.getMessage()));
    timeouts.onTimeout(TIMEOUT, () -> events.add("second"), failure -> {});
    now = 5;
    timeouts.onTimeout(TIMEOUT, () -> events.add("third"), failure -> {});

    timeouts.runDue();
    assertThat(events).isEmpty();
    now = 10;
    timeouts.runDue();
    timeouts.runDue();

    assertThat(events).containsExactly("first", "second");
    assertThat(timeouts.getTaskCount()).isOne();
  }
}
