package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results behind continuations that block. */
@Tag("P6")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Execution(ExecutionMode.CONCURRENT)
class ResultThreadTest {

  private final ThreadScheduler scheduler = new ThreadScheduler();
  private final ResultThread results = new ResultThread(scheduler, () -> {});
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void stop() {
    released.complete(null);
    scheduler.shutdown();
  }

  @ParameterizedTest(name = "closed: {0}")
  @ValueSource(booleans = {false, true})
  void laterContinuationsRunOnANewThread(boolean isClosed) {
    CompletableFuture<Boolean> ranAsCallback = new CompletableFuture<>();
    results.run(released::join);
    results.run(released::join);
    results.run(() -> ranAsCallback.complete(results.isCurrent()));
    if (isClosed) {
      scheduler.shutdown();
    }
    assertThat(ranAsCallback.join()).isTrue();
  }

  @Test
  void aThreadThatWaitsGetsItsResultThoughEveryResultThreadWouldBlock() throws Exception {
    for (int i = 0; i <= ClientLimits.CALLBACK_THREADS_MAX; i++) {
      results.run(released::join);
    }
    ResultFuture<String> joined = new ResultFuture<>(results);
    ResultFuture<String> chained = new ResultFuture<>(results);
    joined.deliver("a");
    chained.deliver("b");

    assertThat(joined.join()).isEqualTo("a");
    assertThat(chained.thenApply(value -> results.isCurrent()).get(1, TimeUnit.DAYS)).isTrue();
    assertThat(results.isCurrent()).isFalse();
  }

  @Test
  void aWaitKeepsItsTimeoutAndItsInterrupt() {
    ResultFuture<String> future = new ResultFuture<>(results);
    assertThatThrownBy(() -> future.get(1, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    Thread.currentThread().interrupt();
    assertThatThrownBy(future::get).isInstanceOf(InterruptedException.class);

    results.run(released::join);
    future.deliver("a");
    Thread.currentThread().interrupt();
    assertThat(future.join()).isEqualTo("a");
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void aContinuationMayReadAFutureThatIsComplete() {
    ResultFuture<String> first = new ResultFuture<>(results);
    ResultFuture<String> second = new ResultFuture<>(results);
    CompletableFuture<String> both = second.thenApply(last -> first.join() + last);
    first.deliver("a");
    second.deliver("b");
    assertThat(both.join()).isEqualTo("ab");
  }
}
