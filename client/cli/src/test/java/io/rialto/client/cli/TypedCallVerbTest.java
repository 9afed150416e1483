package io.rialto.client.cli;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Value;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.testcalls.Cash;
import io.rialto.proto.testcalls.TestCallsProto;
import io.rialto.proto.testcalls.TopUpRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TypedCallVerbTest {
  @Test
  void aSubcommandFollowsFromTheDeclaration() throws IOException {
    Contract calls =
        Contract.of("trading", TestCallsProto.getDescriptor().findServiceByName("TestCalls"));
    StringWriter out = new StringWriter();
    CommandLine topUp =
        new CommandLine(MachineVerbs.ofContract(calls).get(0)).setOut(new PrintWriter(out, true));
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      node.refusal =
          () ->
              Reply.newBuilder()
                  .setCode(ResultCode.RULE_FAILED)
                  .setReason("ALREADY_FUNDED")
                  .build();

      int exitCode =
          topUp.execute("5.00", "--user", "ann", "--json", "--endpoints", node.endpoint());

      assertThat(topUp.getCommandName()).isEqualTo("top-up");
      assertThat(node.requests.get(0).getCommand())
          .isEqualTo(
              Commands.call(
                  "ann",
                  TopUpRequest.newBuilder().setTargetCents(500).build(),
                  Cash.getDescriptor()));
      assertThat(exitCode).isOne();
      assertThat(out.toString()).contains("\"detail\":\"ALREADY_FUNDED\"");
    }
  }

  private static CommandLineRun readCash(ScriptedNode node, String options) {
    Contract calls =
        Contract.of("custom", TestCallsProto.getDescriptor().findServiceByName("TestCalls"));
    return CommandLineRun.run(
        new CommandLine(MachineVerbs.ofContract(calls).get(2)),
        ("ann --endpoints " + node.endpoint() + " " + options).split(" ", -1));
  }

  @Test
  void aQueryWaitsForItsChange() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      AtomicInteger polls = new AtomicInteger();
      node.queries =
          query ->
              completedFuture(
                  QueryReply.newBuilder().setTimedOut(polls.incrementAndGet() < 3).build());

      CommandLineRun run = readCash(node, "--wait 5m --json");

      assertThat(run.exitCode()).isZero();
      assertThat(run.out()).contains("\"timedOut\":false");
      assertThat(readCash(node, "--json").out()).doesNotContain("timedOut");
      assertThat(readCash(node, "--wait 5").error()).contains("give 1 to 999999 and s, m, h or d");
    }
  }

  @Test
  void aWaitThatRunsOutHasExitCode3AndTheAnswerSoFar() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      node.queries =
          query ->
              new CompletableFuture<QueryReply>()
                  .completeOnTimeout(
                      QueryReply.newBuilder().setTimedOut(true).build(),
                      query.getWaitMillis(),
                      TimeUnit.MILLISECONDS);

      CommandLineRun run = readCash(node, "--wait 1s");

      assertThat(run.exitCode()).isEqualTo(3);
      assertThat(run.out()).contains("read-cash: timed out, at log index", "cash 0.00");
      assertThat(readCash(node, "--wait 1s --json").out()).contains("\"timedOut\":true");
    }
  }

  @Test
  void textShowsTheReasonOfARejection() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      node.queries =
          query ->
              completedFuture(
                  QueryReply.newBuilder()
                      .setCode(ResultCode.RULE_FAILED)
                      .setMessage("it has ended")
                      .setReason("NO_CLAIM")
                      .build());

      CommandLineRun run = readCash(node, "--wait 5m");

      assertThat(run.exitCode()).isOne();
      assertThat(run.out()).contains("rejected, it has ended (NO_CLAIM)");
    }
  }

  @Test
  void noAlternativeOfAOneofIsDroppedSilently() {
    Value.Builder value = Value.newBuilder();
    MessageWords.set(value, Value.getDescriptor().findFieldByName("string_value"), "a");

    assertThatThrownBy(
            () ->
                MessageWords.set(
                    value, Value.getDescriptor().findFieldByName("bool_value"), "true"))
        .hasMessageContaining("exclude each other");
  }
}
