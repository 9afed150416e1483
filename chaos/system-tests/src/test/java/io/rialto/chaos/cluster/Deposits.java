package io.rialto.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Consistency;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Deposits a cent after another for one user, with one client, until it is finished. */
final class Deposits implements AutoCloseable {
  static final String USER = "alice";

  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final RialtoClient client;
  private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledFuture<?> sending;
  private final List<CommandResult> results = new CopyOnWriteArrayList<>();

  Deposits(List<String> endpoints) {
    client = connect(endpoints);
    Command cent =
        Command.newBuilder().setKind(CommandKind.ADD).setUser(USER).setAmountCents(1).build();
    sending =
        sender.scheduleWithFixedDelay(
            () -> results.add(client.submit(cent).join()), 0, 100, TimeUnit.MILLISECONDS);
  }

  private static RialtoClient connect(List<String> endpoints) {
    return RialtoClient.connect(ClientOptions.of(endpoints).withDeadline(PATIENCE));
  }

  /** The user's cents, by a linearizable read. */
  static long cash(List<String> endpoints) {
    try (RialtoClient reader = connect(endpoints)) {
      return reader.summary(USER, Consistency.STRICT).join().getSummary().getCashCents();
    }
  }

  /** Waits until a few more are answered. */
  void awaitMore() {
    int enough = results.size() + 5;
    await().atMost(PATIENCE).until(() -> results.size() >= enough);
  }

  /** Returns the cents that were deposited; fails unless every deposit was acknowledged. */
  long finish() throws InterruptedException {
    sending.cancel(false);
    sender.shutdown();
    assertThat(sender.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(results).allMatch(result -> result.kind() == CommandResult.Kind.DONE);
    return results.size();
  }

  @Override
  public void close() {
    sender.shutdownNow();
    client.abort();
  }
}
