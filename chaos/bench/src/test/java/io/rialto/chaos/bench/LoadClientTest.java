package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.sdk.CommandResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LoadClientTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int RATE = 1_000;
  private static final long NANOS_BETWEEN_COMMANDS = 1_000_000_000L / RATE;

  /** Keeps its sender waiting until it is opened, then answers at once. */
  private static final class StalledTarget implements LoadTarget {
    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    @Override
    public void send(long number, Consumer<CommandResult.Kind> ended) {
      opened.join();
      ended.accept(CommandResult.Kind.DONE);
    }

    @Override
    public void close() {
      opened.complete(null);
    }
  }

  @Test
  void anOpenLoopCountsAllThatWasDueInAWindowHoweverLateItIsSent() {
    Duration second = Duration.ofSeconds(1);
    LoadPlan plan =
        new LoadPlan(3, 256, 1, 1, 1, 1, RATE, second, second, Optional.empty(), 1, false);
    StalledTarget target = new StalledTarget();
    try (LoadClient client = new LoadClient(target, plan, 1)) {
      long started = System.nanoTime();
      client.start();
      await().atMost(PATIENCE).until(() -> target.opened.getNumberOfDependents() > 0);

      long beforeBegin = System.nanoTime();
      WindowLatencies window = client.beginWindow();
      long afterBegin = System.nanoTime();
      await().atMost(PATIENCE).until(() -> dueSince(afterBegin) >= 200);
      long least = dueSince(afterBegin) - 1;
      window.end();
      long most = dueSince(beforeBegin) + 1;

      long all = dueSince(started) + 1;
      target.opened.complete(null);
      await().atMost(PATIENCE).until(() -> client.counts().answered() > all);
      assertThat(WindowLatencies.micros(List.of(window)).getTotalCount()).isBetween(least, most);
    }
  }

  private static long dueSince(long nanos) {
    return (System.nanoTime() - nanos) / NANOS_BETWEEN_COMMANDS;
  }
}
