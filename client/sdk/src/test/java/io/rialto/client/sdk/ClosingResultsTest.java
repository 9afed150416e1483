package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.InMemoryNetwork;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.scripted.VirtualClock;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.trading.Consistency;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What aborting does with results. The clock is held, so an abort that waits in vain never ends.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Execution(ExecutionMode.CONCURRENT)
class ClosingResultsTest {

  /** Virtual time, with continuations on threads of their own. */
  private static final class ThreadedResults extends VirtualClock implements Scheduler {
    @Override
    public void executeCallbacks(Runnable task) {
      new Thread(task).start();
    }
  }

  private final ThreadedResults clock = new ThreadedResults();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private ScriptedNode node;
  private ClientOptions options;
  private RialtoClient client;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.script = command -> ScriptedNode.APPLY_SILENTLY;
    node.silentReads = true;
    options = ClientOptions.of(List.of(node.endpoint()));
    clock.hold();
    InMemoryNetwork network = new InMemoryNetwork(clock, List.of(node));
    client =
        new RialtoClient(
            options, new Wires(options, clock, network::open, new SplittableRandom(1)));
  }

  @AfterEach
  void stop() {
    released.complete(null);
    client.abort();
    node.close();
  }

  private CompletableFuture<Kind> submitWithBlockingContinuation(int cents) {
    return client
        .submit(add("alice", cents))
        .thenApply(
            result -> {
              released.join();
              return result.kind();
            });
  }

  private Thread abortUntilItWaits() {
    Thread closer = new Thread(client::abort);
    closer.start();
    while (closer.isAlive() && closer.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    assertThat(closer.isAlive()).as("abort() waits").isTrue();
    return closer;
  }

  @Test
  void abortReturnsAfterEveryContinuation() throws InterruptedException {
    List<CompletableFuture<Kind>> outcomes =
        IntStream.rangeClosed(1, 200).mapToObj(this::submitWithBlockingContinuation).toList();
    Thread closer = abortUntilItWaits();
    released.complete(null);
    closer.join();
    assertThat(outcomes).allMatch(CompletableFuture::isDone);
    assertThat(outcomes.get(0)).isCompletedWithValue(Kind.UNKNOWN);
  }

  @Test
  void abortGivesUpOnABlockedContinuationAfterASecond() throws InterruptedException {
    CompletableFuture<Kind> outcome = submitWithBlockingContinuation(1);
    Thread closer = abortUntilItWaits();
    clock.advance(Duration.ofSeconds(1));
    closer.join();
    assertThat(outcome).isNotDone();
  }

  @Test
  void aContinuationThatClosesDoesNotWaitForItself() {
    CompletableFuture<Void> closed = client.submit(add("alice", 1)).thenRun(client::close);
    CompletableFuture<CommandResult> later = client.submit(add("alice", 2));
    client.abort();
    assertThat(closed).isCompleted();
    assertThat(later).isCompleted();
  }

  @Test
  void aGatewayClosesThoughAContinuationClosesItAndBlocks() {
    GatewayClient gateway = GatewayClient.connect(options, ReadPreference.VOTERS);
    CompletableFuture<Void> closedInside = new CompletableFuture<>();
    CompletableFuture<Void> continued =
        gateway
            .summary("", "alice", Consistency.STRICT)
            .thenRun(
                () -> {
                  gateway.close();
                  closedInside.complete(null);
                  released.join();
                });
    gateway.close();
    closedInside.join();
    assertThat(continued).isNotDone();
  }
}
