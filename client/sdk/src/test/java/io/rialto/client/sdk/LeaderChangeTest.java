package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.trading.Leader;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The SDK with three nodes of which one leads at a time. */
@Tag("P2")
@Tag("P6")
@Timeout(120)
class LeaderChangeTest {

  private static final Duration LONG = Duration.ofSeconds(60);

  private final ScriptedLog log = new ScriptedLog();
  private final List<ScriptedNode> nodes = new ArrayList<>();
  private VirtualClients virtual;
  private RialtoClient client;

  @BeforeEach
  void start() throws IOException {
    for (int i = 0; i < 3; i++) {
      nodes.add(new ScriptedNode(log));
    }
    virtual = new VirtualClients(nodes.toArray(ScriptedNode[]::new));
    client = virtual.connect(allNodes());
  }

  private ClientOptions allNodes() {
    return ClientOptions.of(nodes.stream().map(ScriptedNode::endpoint).toList());
  }

  @AfterEach
  void stop() {
    client.beginAbort();
    virtual.advance(Duration.ofSeconds(1));
    client.close();
    nodes.forEach(ScriptedNode::close);
  }

  /** Makes one node lead; the others send clients to it, or, if told so, know of nobody. */
  private void lead(int leader, boolean othersKnow) {
    for (int i = 0; i < nodes.size(); i++) {
      ScriptedNode node = nodes.get(i);
      if (i == leader) {
        node.refusal = () -> null;
        node.script = command -> ScriptedNode.APPLY;
      } else {
        Reply refusal = notLeader(othersKnow && leader >= 0 ? nodes.get(leader).endpoint() : "");
        node.refusal = () -> refusal;
        node.script = command -> new ScriptedNode.Action.Answer(refusal);
      }
    }
  }

  private static Reply notLeader(String leader) {
    return ScriptedLog.refusal(ResultCode.NOT_LEADER).toBuilder()
        .setLeader(Leader.newBuilder().setEndpoint(leader))
        .build();
  }

  @Test
  void aHintLeadsTheClientToTheLeader() {
    lead(2, true);
    assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
    assertThat(client.execute(add("alice", 2)).kind()).isEqualTo(Kind.DONE);
    assertThat(nodes.get(2).received()).hasSize(2);
    assertThat(nodes.get(1).received()).isEmpty();
  }

  @Test
  void withoutAHintTheClientTriesTheOthers() {
    lead(1, false);
    CommandResult result = client.execute(add("alice", 1));
    assertThat(result.kind()).as(result.toString()).isEqualTo(Kind.DONE);
  }

  @Test
  void theHeaderOfANodeThatForwardsLeadsTheClientToTheLeader() {
    nodes.get(0).leaderHeader = nodes.get(1).endpoint();
    assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
    client.execute(add("alice", 2));
    assertThat(nodes.get(1).received()).isNotEmpty();
  }

  @Test
  void aLeaderThatIsCutOffAndKnowsOfNoOutcomeIsLeft() {
    lead(0, true);
    client.execute(add("alice", 1));
    ScriptedNode cutOff = nodes.get(0);
    cutOff.script = command -> ScriptedNode.answer(ResultCode.UNKNOWN_OUTCOME);
    cutOff.refusal = () -> ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
    nodes.get(1).script = command -> ScriptedNode.APPLY;
    nodes.get(1).refusal = () -> null;

    assertThat(client.execute(add("alice", 2)).kind()).isEqualTo(Kind.DONE);
    assertThat(client.request("once", add("bob", 3)).join().kind()).isEqualTo(Kind.DONE);
    assertThat(log.appliedFor("alice")).containsExactly(1L, 2L);
  }

  @Test
  void aDeadLeaderIsReplacedAndNothingIsLostOrAppliedTwice() {
    client.close();
    client = RialtoClient.connect(allNodes());
    lead(0, true);
    List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
    for (long amount = 1; amount <= 400; amount++) {
      futures.add(client.submit(add("alice", amount)));
      futures.add(client.submit(add("bob", amount)));
      if (amount == 200) {
        nodes.get(0).script = command -> ScriptedNode.APPLY_SILENTLY;
      }
    }
    await().atMost(LONG).until(() -> nodes.get(0).received().size() > 300);
    nodes.get(0).close();
    lead(1, true);
    futures.forEach(future -> assertThat(future.join().kind()).isEqualTo(Kind.DONE));
    List<Long> amounts = LongStream.rangeClosed(1, 400).boxed().toList();
    assertThat(log.appliedFor("alice")).isEqualTo(amounts);
    assertThat(log.appliedFor("bob")).isEqualTo(amounts);
  }

  @Test
  void aNewLeaderIsFoundSoonAfterThereIsOne() {
    virtual.hold();
    lead(0, true);
    client.execute(add("alice", 1));
    lead(-1, false);
    nodes.get(0).close();
    List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
    for (long amount = 2; amount <= 1_000; amount++) {
      futures.add(client.submit(add("alice", amount)));
    }
    virtual.advance(Duration.ofSeconds(10));
    assertThat(nodes.get(1).received().size() + nodes.get(2).received().size()).isGreaterThan(100);
    lead(2, true);

    virtual.advance(Duration.ofSeconds(1));

    assertThat(futures).allMatch(CompletableFuture::isDone);
    futures.forEach(future -> assertThat(future.join().kind()).isEqualTo(Kind.DONE));
    assertThat(log.appliedFor("alice"))
        .isEqualTo(LongStream.rangeClosed(1, 1_000).boxed().toList());
  }

  @Test
  void aPausedLeaderIsLeftWithinSeconds() {
    virtual.hold();
    assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
    virtual.network.pause(nodes.get(0));
    CompletableFuture<CommandResult> second = client.submit(add("alice", 2));

    virtual.advance(Duration.ofMillis(2_900));
    assertThat(second).isNotDone();
    virtual.advance(Duration.ofMillis(200));

    assertThat(second).isCompletedWithValueMatching(result -> result.kind() == Kind.DONE);
    assertThat(nodes.get(1).received()).isNotEmpty();
    assertThat(log.appliedFor("alice")).containsExactly(1L, 2L);
  }

  @Test
  void aLeaderWhoseSocketFallsSilentIsLeft() throws IOException {
    try (PausableRoute route = new PausableRoute(nodes.get(0).endpoint())) {
      connectThrough(route);
      assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
      route.pause();
      assertThat(whileTimePasses(client.submit(add("alice", 2))).kind()).isEqualTo(Kind.DONE);
      assertThat(nodes.get(1).received()).isNotEmpty();
      assertThat(log.appliedFor("alice")).containsExactly(1L, 2L);
    }
  }

  @Test
  void aNodeThatIsPausedFromTheStartIsPassedOver() throws IOException {
    try (PausableRoute route = new PausableRoute(nodes.get(0).endpoint())) {
      route.pause();
      connectThrough(route);
      assertThat(whileTimePasses(client.request("id-1", add("alice", 1))).kind())
          .isEqualTo(Kind.DONE);
      assertThat(whileTimePasses(client.submit(add("alice", 2))).kind()).isEqualTo(Kind.DONE);
      assertThat(nodes.get(0).requests).isEmpty();
    }
  }

  @Test
  void anAttemptThatFoundNoConnectionIsNotCountedAsSent() {
    virtual.network.pause(nodes.get(0));
    CommandResult result = client.request("id-1", add("alice", 1)).join();
    assertThat(result.kind()).isEqualTo(Kind.DONE);
    assertThat(result.attempts()).isEqualTo(1);
  }

  private void connectThrough(PausableRoute route) {
    client.close();
    client =
        virtual.connectOverSockets(
            ClientOptions.of(List.of(route.endpoint(), nodes.get(1).endpoint()))
                .withDeadline(Duration.ofDays(1)));
  }

  private CommandResult whileTimePasses(CompletableFuture<CommandResult> result) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(LONG)
        .until(
            () -> {
              virtual.advance(Duration.ofMillis(200));
              return result.isDone();
            });
    return result.join();
  }

  @Test
  void aLeaderThatIsOnlySlowIsNotLeft() {
    virtual.hold();
    nodes.get(0).script =
        command ->
            command.getCommand().getAmountCents() == 1 ? ScriptedNode.IGNORE : ScriptedNode.APPLY;
    CompletableFuture<CommandResult> slow = client.submit(add("alice", 1));
    virtual.advance(Duration.ofSeconds(9));
    assertThat(nodes.get(0).received()).hasSize(1);
    assertThat(slow).isNotDone();
    assertThat(nodes.get(1).received()).isEmpty();
    assertThat(client.execute(add("bob", 2)).kind()).isEqualTo(Kind.DONE);
  }
}
