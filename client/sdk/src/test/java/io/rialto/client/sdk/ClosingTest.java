package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a client leaves behind in the cluster. */
@Tag("P6")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class ClosingTest {

  private final ScriptedLog log = new ScriptedLog();
  private ScriptedNode node;
  private VirtualClients virtual;
  private RialtoClient client;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(log);
    virtual = new VirtualClients(node);
    client = virtual.connect(ClientOptions.of(List.of(node.endpoint())));
  }

  @AfterEach
  void stop() {
    client.abort();
    node.close();
  }

  @Test
  void aClientThatWasClosedLeavesNoSession() {
    assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
    assertThat(log.openSessions()).isEqualTo(1);
    client.close();
    assertThat(log.openSessions()).isZero();
  }

  @Test
  void aClientThatOnlyReadHasNoSessionToEnd() {
    client.summary("alice", Consistency.STRICT).join();
    client.close();
    assertThat(node.endedSessions).isEmpty();
  }

  @Test
  void aSessionWithAnUnknownOutcomeLivesOnSoThatAnotherClientCanResolveIt() {
    node.script = command -> ScriptedNode.APPLY_SILENTLY;
    virtual.hold();
    CompletableFuture<CommandResult> sent = client.submit(add("alice", 1));
    assertThat(log.applied()).isNotEmpty();
    client.abort();
    CommandResult unknown = sent.join();
    assertThat(unknown.kind()).isEqualTo(Kind.UNKNOWN);

    try (RialtoClient later = virtual.connect(ClientOptions.of(List.of(node.endpoint())))) {
      assertThat(later.resolve(unknown.session(), unknown.sequence()).join().kind())
          .isEqualTo(Kind.DONE);
    }
  }

  @Test
  void aSessionWhoseUnknownOutcomesAreAllResolvedEnds() {
    node.script = command -> ScriptedNode.answer(ResultCode.UNKNOWN_OUTCOME);
    client.close();
    client =
        virtual.connect(
            ClientOptions.of(List.of(node.endpoint())).withDeadline(Duration.ofSeconds(3)));
    CommandResult unknown = client.execute(add("alice", 1));
    assertThat(unknown.kind()).isEqualTo(Kind.UNKNOWN);
    client.resolve(unknown.session(), unknown.sequence()).join();
    client.close();
    assertThat(node.endedSessions).containsExactly(unknown.session());
  }

  @ParameterizedTest
  @EnumSource
  void closingTakesASecondAtMostWhateverTheNodeAnswers(ScriptedNode.SessionEnd end) {
    node.sessionEnd = end;
    client.execute(add("alice", 1));
    assertClosesWithinASecond();
    assertThat(node.endedSessions).hasSize(1);
  }

  @Test
  void closingWithoutAnyNodeLeftTakesASecondAtMost() {
    client.execute(add("alice", 1));
    node.close();
    assertClosesWithinASecond();
  }

  private void assertClosesWithinASecond() {
    virtual.hold();
    client.beginAbort();
    virtual.advance(Duration.ofSeconds(1));
    // The clock stands: this returns only if the client has disconnected.
    client.close();
  }

  @Test
  void anInterruptedCallerClosesTheClientAndDoesNotWaitForItsSessionsEnd() {
    client.execute(add("alice", 1));
    node.sessionEnd = ScriptedNode.SessionEnd.SILENCE;
    virtual.hold();
    Thread.currentThread().interrupt();
    client.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(client.submit(add("alice", 2)).join().kind()).isEqualTo(Kind.RETRY);
    assertThat(node.endedSessions).hasSize(1);
    virtual.advance(Duration.ofSeconds(1));
  }

  @Test
  void aCommandThatFindsNoRoomForASessionNamesTheLimit() {
    node.refusal = () -> ScriptedLog.refusal(ResultCode.SESSION_LIMIT);
    CommandResult refused = client.execute(add("alice", 1));
    assertThat(refused.kind()).isEqualTo(Kind.REJECTED);
    assertThat(refused.reply().getCode()).isEqualTo(ResultCode.SESSION_LIMIT);
    assertThat(refused.reply().getMessage())
        .contains("limit of open sessions", "scripted SESSION_LIMIT", "close");
  }
}
