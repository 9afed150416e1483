package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadSwitchesTest {

  @ParameterizedTest
  @CsvSource({
    "n1@group-SegmentedRaftLogWorker, false, n1@group-SegmentedRaftLogWorker",
    "n1@group-SegmentedRaftLogWorker, true, pool",
    "network, false, pool"
  })
  void onlyTheLogWriterAcknowledgesItselfAndOnlyWhileTheLogIsFree(
      String caller, boolean isLogLocked, String expected) {
    ExecutorService pool = Executors.newSingleThreadExecutor(task -> new Thread(task, "pool"));
    ExecutorService acknowledger = new ThreadSwitches.Acknowledger(pool, () -> isLogLocked);
    CompletableFuture<String> ran = new CompletableFuture<>();

    new Thread(
            () -> acknowledger.execute(() -> ran.complete(Thread.currentThread().getName())),
            caller)
        .start();

    assertThat(ran.join()).isEqualTo(expected);
    acknowledger.shutdown();
    assertThat(pool.isShutdown()).isTrue();
  }
}
