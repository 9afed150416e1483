package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.raft.HashDispute;
import io.rialto.proto.cluster.BarrierRequest;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a node refuses while the voters' hashes are in dispute, and what goes on. */
@Tag("P3")
class DisputeRefusalsTest {
  private static final HashDispute DISPUTE = new HashDispute(List.of(report("n1"), report("n2")));

  private final Map<String, String> endpoints = new ConcurrentHashMap<>();
  private final TestNode leader = new TestNode("n1", endpoints);

  @BeforeEach
  void deposit() {
    await().atMost(PATIENCE).until(() -> leader.execute(add("alice", 100)).getLogIndex() > 0);
  }

  @AfterEach
  void stop() {
    leader.close();
  }

  @Test
  void commandsAndStrictReadsAreSentBackUntilTheDisputeEnds() {
    TestStream stream = leader.openStream();
    leader.machine.setDispute(Optional.of(DISPUTE));

    stream.send(1, 0, add("alice", 1));
    assertSentBack(stream.reply(1));
    assertSentBack(leader.execute(add("alice", 1)));
    assertSentBack(leader.calls().summary(read(Consistency.STRICT)));
    assertThat(leader.calls().summary(read(Consistency.STALE)).hasSummary()).isTrue();

    leader.machine.setDispute(Optional.empty());
    stream.send(1, 0, add("alice", 10));
    assertThat(stream.reply(1, 2).getCode()).isEqualTo(ResultCode.OK);
    assertThat(leader.calls().summary(read(Consistency.STRICT)).getSummary().getCashCents())
        .isEqualTo(110);
    stream.end();
  }

  @Test
  void aCommandThatWaitsWhenTheDisputeBeginsIsSentBack() {
    TestStream stream = leader.openStream();
    leader.proxy.hold("ABC");
    stream.send(1, 0, TestNode.quote("alice", "ABC"));
    await().atMost(PATIENCE).until(() -> leader.proxy.requestsFor("ABC") > 0);

    leader.machine.setDispute(Optional.of(DISPUTE));

    assertSentBack(stream.reply(1));
    stream.end();
  }

  @Test
  void aStrictReadIsSentBackIfTheDisputeBeginsDuringItsBarrier() {
    leader.machine.onApplied(result -> leader.machine.setDispute(Optional.of(DISPUTE)));

    assertSentBack(leader.calls().summary(read(Consistency.STRICT)));
  }

  @Test
  void aFollowerPassesTheRefusalOnAndAReadReplicaRefusesByItself() {
    leader.machine.setDispute(Optional.of(DISPUTE));
    try (TestNode other = new TestNode("n2", endpoints)) {
      other.machine.elect("n1", false);
      await().atMost(PATIENCE).untilAsserted(() -> assertSentBack(other.execute(add("alice", 1))));
      assertSentBack(other.calls().summary(read(Consistency.STRICT)));

      leader.machine.setDispute(Optional.empty());
      other.machine.becomeReadReplica();
      other.machine.setDispute(Optional.of(DISPUTE));
      assertSentBack(other.calls().summary(read(Consistency.STRICT)));
    }
  }

  @Test
  void loginsAndBarriersGoOnAndTheirEntriesRepeatTheDispute() {
    Callers callers = new Callers(leader.channel);
    leader.machine.setDispute(Optional.of(DISPUTE));
    assertThat(callers.token("root")).isNotEmpty();
    int before = leader.machine.log().size();

    leader.ingress.sequencer().barrier().join();

    List<LogEntry> log = leader.machine.log();
    assertThat(log.subList(before, log.size()))
        .isNotEmpty()
        .allMatch(entry -> entry.getHashReportsList().containsAll(DISPUTE.reports()));
  }

  @Test
  void aNodeStillGetsItsBarrier() {
    leader.machine.setDispute(Optional.of(DISPUTE));

    assertThat(
            PeersGrpc.newBlockingStub(leader.channel)
                .barrier(BarrierRequest.getDefaultInstance())
                .getLogIndex())
        .isPositive();
  }

  private static void assertSentBack(Reply reply) {
    assertThat(reply.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(reply.getMessage()).isEqualTo(DISPUTE.reason());
    assertThat(reply.getRetryAfterMillis()).isPositive();
  }

  private static void assertSentBack(SummaryReply reply) {
    assertThat(reply.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(reply.getMessage()).isEqualTo(DISPUTE.reason());
  }

  private static SummaryRequest read(Consistency consistency) {
    return SummaryRequest.newBuilder().setUser("alice").setConsistency(consistency).build();
  }

  private static HashReport report(String node) {
    return HashReport.newBuilder()
        .setNodeId(node)
        .setLogIndex(1)
        .setHash(ByteString.copyFromUtf8(node.repeat(16)))
        .build();
  }
}
