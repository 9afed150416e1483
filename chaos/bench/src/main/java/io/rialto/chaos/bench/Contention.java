package io.rialto.chaos.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Lets contenders take one lock and release it at once, each on its own thread. Two such holders
 * would hardly ever be seen together, so a few rounds with a longer hold follow the measurement.
 */
final class Contention {
  private static final int HELD_ROUNDS = 5;
  private static final int HOLD_MILLIS = 25;

  private Contention() {}

  /** Closes the contenders. */
  static HandOvers run(List<Contender> contenders, Duration warmUp, Duration window)
      throws BenchException, InterruptedException {
    long startNanos = System.nanoTime() + warmUp.toNanos();
    HandOvers handOvers = new HandOvers(startNanos, window.toNanos());
    ExecutorService threads = Executors.newFixedThreadPool(contenders.size());
    try {
      CompletionService<Void> ended = new ExecutorCompletionService<>(threads);
      for (Contender contender : contenders) {
        ended.submit(
            () -> {
              contend(contender, handOvers, startNanos + window.toNanos());
              return null;
            });
      }
      for (int left = contenders.size(); left > 0; left--) {
        ended.take().get();
      }
      return handOvers;
    } catch (ExecutionException e) {
      throw new BenchException("the run is void: " + e.getCause().getMessage());
    } finally {
      threads.shutdownNow();
      contenders.forEach(Contender::close);
    }
  }

  private static void contend(Contender contender, HandOvers handOvers, long endNanos)
      throws IOException, InterruptedException {
    int heldRounds = 0;
    while (heldRounds < HELD_ROUNDS) {
      long token = contender.acquire();
      long nowNanos = System.nanoTime();
      handOvers.acquired(token, nowNanos);
      if (nowNanos - endNanos >= 0) {
        TimeUnit.MILLISECONDS.sleep(HOLD_MILLIS);
        heldRounds++;
      }
      handOvers.releasing(System.nanoTime());
      contender.release();
    }
  }
}
