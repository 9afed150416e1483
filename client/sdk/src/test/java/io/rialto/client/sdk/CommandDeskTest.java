package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("P6")
class CommandDeskTest {

  /** A caller that races with close adds to the inbox and then refuses what it finds there. */
  @Test
  void aTimerThatOutlivesTheCloseLeavesALateCommandToItsCaller() {
    VirtualClients virtual = new VirtualClients();
    virtual.hold();
    Wires wires = virtual.wires(ClientOptions.of(List.of("nobody:1")));
    Inbox inbox = new Inbox();
    List<PendingCommand> ended = new ArrayList<>();
    CommandDesk desk =
        new CommandDesk(wires, inbox, new SeenLog(), (command, result) -> ended.add(command));
    PendingCommand early = command(0);
    inbox.add(early);
    virtual.execute(desk::pump);
    virtual.execute(
        () -> {
          wires.close();
          desk.close("the client was closed");
        });

    PendingCommand late = command(1);
    inbox.add(late);
    virtual.advance(Duration.ofSeconds(1));

    assertThat(ended).containsExactly(early);
    assertThat(inbox.take()).containsExactly(late);
  }

  @Test
  void aCommandThatWaitedForRoomEndsAtItsOwnDeadlineNotAtThatOfTheOneBeforeIt() {
    VirtualClients virtual = new VirtualClients();
    virtual.hold();
    Wires wires = virtual.wires(ClientOptions.of(List.of("nobody:1")));
    Inbox inbox = new Inbox();
    List<PendingCommand> ended = new ArrayList<>();
    CommandDesk desk =
        new CommandDesk(wires, inbox, new SeenLog(), (command, result) -> ended.add(command));
    PendingCommand waited =
        new PendingCommand(
            1, add("bob", 1), Duration.ofSeconds(1).toNanos(), VirtualClients.future(), true);
    inbox.add(command(0));
    inbox.add(waited);

    virtual.execute(desk::pump);
    virtual.advance(Duration.ofMillis(1_100));

    assertThat(ended).containsExactly(waited);
  }

  @Test
  void aRefusedResolveDoesNotRejectACommandThatIsOnTheStream() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      node.script = command -> ScriptedNode.APPLY_SILENTLY;
      VirtualClients virtual = new VirtualClients(node);
      virtual.hold();
      RialtoClient client =
          virtual.connect(
              ClientOptions.of(List.of(node.endpoint())).withDeadline(Duration.ofSeconds(4)));
      var first = client.submit(Commands.add("alice", 1));
      virtual.advance(Duration.ofSeconds(3));
      var second = client.submit(Commands.add("alice", 2));
      virtual.advance(Duration.ofMillis(100));
      node.refusal = () -> Reply.newBuilder().setCode(ResultCode.NOT_LOGGED_IN).build();

      virtual.advance(Duration.ofSeconds(2));

      assertThat(List.of(first, second))
          .map(call -> call.getNow(null).kind())
          .containsOnly(CommandResult.Kind.UNKNOWN);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "OK, 1, 0",
    "OK, 2, 0",
    "OVERLOADED, 1, 0",
    "OVERLOADED, 2, 1",
    "UNKNOWN_OUTCOME, 1, 1"
  })
  void aLateReplySavesTheResolveUnlessAnAttemptMayStillApply(
      ResultCode code, int attempts, int resolves) throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      CompletableFuture<Reply> late = new CompletableFuture<>();
      node.script =
          command ->
              node.received().size() < attempts
                  ? ScriptedNode.BREAK
                  : new ScriptedNode.Action.AnswerLater(late);
      VirtualClients virtual = new VirtualClients(node);
      RialtoClient client = impatientClient(virtual, node);
      var first = client.submit(add("alice", 1));
      virtual.advance(Duration.ofMillis(1_100));
      assertThat(first.getNow(null).kind()).isEqualTo(CommandResult.Kind.UNKNOWN);
      node.script = command -> ScriptedNode.APPLY;

      late.complete(Reply.newBuilder().setCode(code).build());
      var second = client.submit(add("alice", 2));
      virtual.advance(Duration.ofMillis(900));

      assertThat(second.getNow(null).kind()).isEqualTo(CommandResult.Kind.DONE);
      assertThat(node.resolves).hasSize(resolves);
    }
  }

  @Test
  void aCommandThatWasTurnedAwayEndsAsOverloadedBehindAnUnknownOne() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      node.script =
          command ->
              command.getSequence() == 1
                  ? ScriptedNode.IGNORE
                  : ScriptedNode.answer(ResultCode.OVERLOADED);
      VirtualClients virtual = new VirtualClients(node);
      RialtoClient client = impatientClient(virtual, node);
      var first = client.submit(add("alice", 1));
      var second = client.submit(add("alice", 2));

      virtual.advance(Duration.ofSeconds(2));

      assertThat(List.of(first, second))
          .map(call -> call.getNow(null).reply().getCode())
          .containsExactly(ResultCode.UNKNOWN_OUTCOME, ResultCode.OVERLOADED);
    }
  }

  private static RialtoClient impatientClient(VirtualClients virtual, ScriptedNode node) {
    virtual.hold();
    return virtual.connect(
        ClientOptions.of(List.of(node.endpoint())).withDeadline(Duration.ofSeconds(1)));
  }

  @Test
  void anInterruptedCommandIsNotCancelledWhileTheOneBeforeItIsInFlight() throws IOException {
    ScriptedLog log = new ScriptedLog();
    try (ScriptedNode node = new ScriptedNode(log)) {
      node.script = command -> ScriptedNode.IGNORE;
      VirtualClients virtual = new VirtualClients(node);
      virtual.hold();
      Wires wires = virtual.wires(ClientOptions.of(List.of(node.endpoint())));
      Inbox inbox = new Inbox();
      CommandDesk desk = new CommandDesk(wires, inbox, new SeenLog(), (command, result) -> {});
      Resolver resolver = new Resolver(wires, Duration.ofMinutes(1).toNanos(), desk, new SeenLog());
      PendingCommand interrupted = command(1);
      List.of(command(0), interrupted, command(2)).forEach(inbox::add);
      virtual.execute(desk::pump);
      virtual.advance(Duration.ofSeconds(1));
      List<CommandResult> resolved = new ArrayList<>();

      virtual.execute(() -> desk.endNow(interrupted, "interrupted"));
      virtual.execute(() -> resolver.resolve(interrupted.result.session(), 2, resolved::add));
      virtual.advance(Duration.ofSeconds(1));
      assertThat(node.resolves).isEmpty();

      node.script = command -> ScriptedNode.APPLY;
      virtual.advance(Duration.ofSeconds(30));
      assertThat(log.applied()).map(sent -> sent.getSequence()).containsExactly(1L, 3L);
      assertThat(resolved)
          .map(result -> result.reply().getCode())
          .containsExactly(ResultCode.CANCELLED);
    }
  }

  private static PendingCommand command(long order) {
    return new PendingCommand(
        order, add("alice", 1), Duration.ofMinutes(1).toNanos(), VirtualClients.future(), true);
  }
}
