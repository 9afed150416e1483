package io.rialto.client.console.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class HistoryQueueTest {
  private final HistoryQueue queue = new HistoryQueue();

  private int turnsOf(String caller) throws InterruptedException {
    int turns = 0;
    while (queue.enter(caller, 0)) {
      turns++;
    }
    return turns;
  }

  @Test
  void aCallerWaitsForItsOwnReadsAndLeavesRoomForOthers() throws Exception {
    assertThat(turnsOf("root")).isEqualTo(ConsoleLimits.API_HISTORY_CALLER_READS_MAX);
    FutureTask<Boolean> next = new FutureTask<>(() -> queue.enter("root", 60_000));
    Thread waiting = new Thread(next);
    waiting.start();
    await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);

    assertThat(turnsOf(""))
        .isEqualTo(
            ConsoleLimits.API_HISTORY_READS_MAX - ConsoleLimits.API_HISTORY_CALLER_READS_MAX);
    queue.leave("root");
    assertThat(next.get()).isTrue();
  }
}
