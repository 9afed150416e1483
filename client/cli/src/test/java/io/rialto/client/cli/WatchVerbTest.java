package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.WatchReply;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class WatchVerbTest {

  private ScriptedNode node;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.changes = List.of(change(7, 100_00), change(8, 80_00));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static WatchReply change(long logIndex, long cashCents) {
    return WatchReply.newBuilder()
        .setLogIndex(logIndex)
        .addAccounts(Summary.newBuilder().setUser("alice").setCashCents(cashCents))
        .build();
  }

  private CommandLineRun watch(String... whose) {
    Stream<String> arguments =
        Stream.concat(Stream.of("watch", "--deadline", "3"), Stream.of(whose));
    return CommandLineRun.onVirtualTime(node, arguments.toArray(String[]::new));
  }

  @Test
  void eachChangeIsAnObjectOfItsOwnUntilTheClusterIsGone() {
    CommandLineRun run = watch("alice", "--json");

    assertThat(run.out().lines()).hasSize(2);
    assertThat(run.out()).contains("\"logIndex\":7", "\"logIndex\":8", "\"cash\":\"80.00\"");
    assertThat(run.exitCode()).isEqualTo(ExitCodes.RETRY);
    assertThat(run.error()).contains("watch: ", node.endpoint());
    assertThat(node.watches.get(0).getUsersList()).containsExactly("alice");
    assertThat(node.watches.get(1).getAfterLogIndex()).isEqualTo(8);
  }

  @Test
  void forPeopleAnAccountLooksAsInASummary() {
    assertThat(watch("--all").out()).contains("alice  log index 7", "100.00", "log index 8");
    assertThat(node.watches.get(0).getUsersList()).isEmpty();
  }

  @Test
  void aWatchThatIsInvalidIsRejectedAndNotSafeToRetry() {
    node.watchEnding = Status.INVALID_ARGUMENT.withDescription("watch all, and no user");

    CommandLineRun run = watch("alice");

    assertThat(run.exitCode()).isEqualTo(ExitCodes.REJECTED);
    assertThat(run.error()).contains("watch: watch all, and no user");
    assertThat(node.watches).hasSize(1);
  }

  @Test
  void whomToWatchMustBeSaid() {
    assertThat(CommandLineRun.of("watch").exitCode()).isEqualTo(2);
    assertThat(CommandLineRun.of("watch", "alice", "--all").exitCode()).isEqualTo(2);
    assertThat(CommandLineRun.of("watch", "alice", "a b").error()).contains("\"a b\"");
  }
}
