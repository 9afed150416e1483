package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("P6")
class ThreadSchedulerTest {

  /** Lets another thread shut it down just after it has found itself running. */
  private static final class RacedExecutor extends ScheduledThreadPoolExecutor {
    private final AtomicReference<Thread> rival = new AtomicReference<>();

    RacedExecutor() {
      super(1);
    }

    @Override
    public boolean isShutdown() {
      boolean answer = super.isShutdown();
      Thread closing = rival.getAndSet(null);
      if (closing != null) {
        closing.start();
        await().until(() -> isTerminated() || closing.getState() == Thread.State.BLOCKED);
      }
      return answer;
    }
  }

  /** On the loop, a continuation that blocks would strand the tasks behind it. */
  @Test
  void aCallbackFromTheTaskThatShutsDownStillRunsOnItsOwnThread() throws Exception {
    ThreadScheduler scheduler = new ThreadScheduler();
    CompletableFuture<Boolean> isOnItsThread = new CompletableFuture<>();

    scheduler.execute(
        () -> {
          scheduler.executeCallbacks(() -> isOnItsThread.complete(scheduler.isCallbackThread()));
          scheduler.shutdown();
        });

    assertThat(isOnItsThread.get(1, TimeUnit.MINUTES)).isTrue();
  }

  /** Else a read, a resolve or a second close that races with close would never return. */
  @Test
  void aTaskThatRacesWithShutdownIsNotLost() {
    RacedExecutor executor = new RacedExecutor();
    Loop loop = new Loop(new ThreadScheduler(executor));
    executor.rival.set(new Thread(loop::shutdown));
    AtomicBoolean ran = new AtomicBoolean();

    loop.execute(() -> ran.set(true));

    await().until(executor::isTerminated);
    assertThat(ran).isTrue();
  }
}
