package io.rialto.client.console.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SummaryCommandsTest {
  private final SummaryCommands commands = new SummaryCommands();
  private final List<CompletableFuture<String>> sent = new CopyOnWriteArrayList<>();

  private CompletableFuture<String> send(CommandKind kind) {
    CompletableFuture<String> reply = new CompletableFuture<>();
    return commands.send(
        Command.newBuilder().setKind(kind).build(),
        () -> {
          sent.add(reply);
          return reply;
        },
        CompletableFuture::completedFuture);
  }

  @Test
  void summariesTakeTurnsAndOtherCommandsPassThem() {
    int turns = ConsoleLimits.SUMMARY_COMMANDS_MAX;
    for (int i = 0; i < turns; i++) {
      assertThat(send(CommandKind.DISPLAY_SUMMARY)).isNotDone();
    }
    CompletableFuture<String> last = send(CommandKind.DISPLAY_SUMMARY);
    await().until(() -> sent.size() == turns);

    CompletableFuture<String> deposit = send(CommandKind.ADD);
    sent.get(turns).complete("deposit");
    assertThat(deposit).isCompletedWithValue("deposit");

    sent.get(0).completeExceptionally(new IllegalStateException());
    await().until(() -> sent.size() == turns + 2);
    sent.get(turns + 1).complete("last");
    assertThat(last.join()).isEqualTo("last");
  }
}
