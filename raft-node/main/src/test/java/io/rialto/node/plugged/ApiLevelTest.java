package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.pin;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowWriter;
import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.FreePorts;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.JoinRequest;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.ReadReplicaRequest;
import io.rialto.proto.cluster.UpgradeRowsRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a jar of API level 2 may run, and what only such a jar gets. */
class ApiLevelTest {
  private static final Code FIRST = Edition.jar(Edition.Fixed.class, 0);
  private static final Code SECOND = Edition.jar(Mailbox.class, 600_000);

  @Test
  void onlyAnUpgradePutsItInForce() {
    List<LogEntry> log;
    try (TestNode node = new TestNode(Plugged.of(FIRST), List.of())) {
      node.execute(pin("a"));
      log = node.machine.log();
    }
    try (TestNode node = new TestNode(Plugged.of(SECOND), log)) {

      assertThat(node.execute(parcel(3_000)).getMessage()).contains("cluster upgrade");

      assertThat(node.upgrade().join()).isPositive();

      assertThat(node.execute(parcel(3_000)).getCode()).isEqualTo(ResultCode.OK);
      assertThat(node.upgrade().join()).isZero();
    }
  }

  @Test
  void anEarlierReleaseCannotJoin(@TempDir Path directory) {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", Plugged.of(SECOND));
      cluster.execute(pin("a"));
      var members = MembershipGrpc.newBlockingStub(cluster.channel("n1"));
      Member old =
          Member.newBuilder()
              .setNodeId("n2")
              .setRaftEndpoint("127.0.0.1:" + FreePorts.next())
              .setEndpoint("127.0.0.1:" + FreePorts.next())
              .build();

      assertThatThrownBy(
              () ->
                  members.join(
                      JoinRequest.newBuilder()
                          .setClusterId(cluster.clusterId())
                          .setNewcomer(old)
                          .build()))
          .hasMessageContaining("n2 cannot run storage format 10");
      assertThatThrownBy(
              () ->
                  members.joinAsReadReplica(
                      ReadReplicaRequest.newBuilder()
                          .setClusterId(cluster.clusterId())
                          .setReplica(old)
                          .build()))
          .hasMessageContaining("n2 cannot run storage format 10");
    }
  }

  @Test
  void anUpgradeAndAnAdmissionNeverOverlap(@TempDir Path directory) {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", Plugged.of(FIRST));
      cluster.execute(pin("a"));
      var members = cluster.node("n1").members();
      var newcomer = InProcessCluster.member("n2");
      var calls = ClusterGrpc.newBlockingStub(cluster.channel("n1"));
      var replicas = cluster.node("n1").replicas();

      for (boolean isVoter : List.of(true, false)) {
        CompletableFuture<Void> trial = new CompletableFuture<>();
        Supplier<CompletableFuture<?>> admission =
            () ->
                isVoter
                    ? members.admit(newcomer, 0, () -> trial)
                    : replicas.add(newcomer, () -> trial);
        assertThatThrownBy(
                () ->
                    members
                        .withoutNewcomers(term -> CompletableFuture.allOf(admission.get()))
                        .getNow(null))
            .hasMessageContaining("is being upgraded");
        assertThat(admission.get()).isNotDone();
        assertThatThrownBy(() -> calls.upgradeRows(UpgradeRowsRequest.getDefaultInstance()))
            .hasMessageContaining("is being taken in");
        trial.cancel(false);
      }

      assertThat(calls.upgradeRows(UpgradeRowsRequest.getDefaultInstance()).getRowForm())
          .isEqualTo(10);
    }
  }

  @Test
  void anUpgradeDoesNotOverlookAReplicaWhoseAdmissionIsNotAppliedYet(@TempDir Path directory) {
    CompletableFuture<Void> applying = new CompletableFuture<>();
    CompletableFuture<Void> resume = new CompletableFuture<>();
    Mailbox stalling =
        new Mailbox() {
          @Override
          public Message execute(Message command, Context context, RowWriter rows)
              throws Rejection {
            applying.complete(null);
            resume.join();
            return super.execute(command, context, rows);
          }
        };
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", new Plugged(stalling));
      CompletableFuture<Reply> stalled =
          CompletableFuture.supplyAsync(
              () -> cluster.execute(pin("a")), task -> new Thread(task).start());
      var node = cluster.node("n1");
      try {
        assertThat(applying).succeedsWithin(TestNode.PATIENCE);
        assertThat(node.replicas().add(InProcessCluster.member("r1"), () -> completedFuture(null)))
            .succeedsWithin(TestNode.PATIENCE);

        assertThatThrownBy(() -> node.members().withoutNewcomers(term -> completedFuture(0)).join())
            .hasMessageContaining("r1 is being taken in");
      } finally {
        resume.complete(null);
      }
      stalled.join();
      cluster.execute(pin("b"));
      assertThat(node.members().withoutNewcomers(term -> completedFuture(0))).isCompleted();
    }
  }

  @Test
  void aJarOfLevel1AnswersAsBeforeInFormat8() {
    try (TestNode node = new TestNode(Plugged.of(FIRST), List.of())) {
      Reply longKey = node.execute(pin("k".repeat(300)));

      assertThat(longKey.getMessage()).contains("failed: java.lang.IllegalArgumentException;");
      assertThat(longKey.getReason()).isEmpty();
      assertThat(node.execute(parcel(2_049)).getMessage()).contains("over the limit of 2048");
    }
  }

  @Test
  void aReasonIsKeptForDuplicatesAndInTheAuditLog() {
    try (TestNode node = new TestNode(Plugged.of(SECOND), List.of())) {
      ExecuteRequest spam =
          ExecuteRequest.newBuilder().setRequestId("once").setCommand(pin("spam")).build();
      Reply first = node.calls().execute(spam);

      assertThat(first.getReason()).isEqualTo("SPAM");
      assertThat(first.getBody()).isEmpty();
      assertThat(node.calls().execute(spam))
          .isEqualTo(first.toBuilder().setDuplicate(true).build());
      StringBuilder xml = new StringBuilder();
      node.calls()
          .dumpLog(DumpLogRequest.getDefaultInstance())
          .forEachRemaining(chunk -> xml.append(chunk.getXml().toStringUtf8()));
      assertThat(xml).contains("<reason>SPAM</reason>").doesNotContain("<reply>");
    }
  }

  @Test
  void requestsHaveUpTo64KilobytesOnEveryPath() {
    assertThat(RuleLimits.requestBytesMax(new Mailbox()))
        .isEqualTo(ShapeLimits.LARGE_CALL_BYTES_MAX);
    assertThat(RuleLimits.requestBytesMax(new Edition.Fixed()))
        .isEqualTo(ShapeLimits.CALL_BYTES_MAX);
    try (TestNode node = new TestNode(Plugged.of(SECOND), List.of());
        RialtoClient client =
            RialtoClient.connect(
                ClientOptions.of(List.of(node.endpoint)).withCommandsInFlightMax(40))) {
      for (int round = 0; round < 3; round++) {
        assertThat(client.execute(parcel(65_536)).reply().getCode()).isEqualTo(ResultCode.OK);
      }
      assertThat(client.request("id", parcel(65_536)).join().reply().getCode())
          .isEqualTo(ResultCode.OK);
      assertThat(
              client.query(Mailbox.prefix("x".repeat(65_532)), Consistency.STRICT).join().getCode())
          .isEqualTo(ResultCode.OK);
      assertThat(node.execute(parcel(65_537)).getMessage())
          .contains("65537 bytes is over the limit of 65536");
    }
  }

  @Test
  void tradingKeepsItsLimit() {
    try (TestNode node = new TestNode()) {
      Command large =
          Commands.call(
              "alice", MakeTransferRequest.newBuilder().setMemo("x".repeat(3_000)).build());

      assertThat(node.execute(large).getMessage()).contains("over the limit of 2048");
    }
  }

  @Test
  void largeCommandsThatWaitAreBoundedInBytesAndSmallOnesStillPass() throws Exception {
    try (TestNode node = new TestNode(Plugged.of(SECOND), List.of())) {
      node.execute(pin("a"));
      node.machine.hold();
      Queue<ResultCode> codes = new ConcurrentLinkedQueue<>();
      ReplyTo replyTo =
          new ReplyTo() {
            @Override
            public void settled(Result result) {
              codes.add(Replies.code(result.reply().outcome()));
            }

            @Override
            public void refused(Refusal refusal) {
              codes.add(refusal.code());
            }
          };
      int fitting = SequencerLimits.USER_LARGE_REQUESTS_BYTES_MAX / 65_536;
      List<Command> commands = new ArrayList<>(Collections.nCopies(fitting + 1, parcel(65_536)));
      commands.add(parcel(2_048));
      for (Command command : commands) {
        node.ingress
            .sequencer()
            .accept(
                List.of(
                    Operations.requestCommand(
                        Caller.NOBODY,
                        ExecuteRequest.newBuilder().setCommand(command).build(),
                        Request.NONE,
                        replyTo)));
      }

      node.machine.release();

      await().atMost(TestNode.PATIENCE).until(() -> codes.size() == commands.size());
      assertThat(codes)
          .filteredOn(code -> code != ResultCode.OK)
          .containsExactly(ResultCode.OVERLOADED);
      assertThat(node.machine.log())
          .filteredOn(entry -> !entry.hasJarPart())
          .allMatch(entry -> entry.getSerializedSize() <= SequencerLimits.ENTRY_BYTES_MAX);
      assertThat(node.execute(parcel(65_536)).getCode()).isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void commandsThatTogetherChangeTooMuchAreRetriedInOrder() {
    try (TestNode node = new TestNode(Plugged.of(SECOND), List.of());
        RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint)))) {
      client.execute(pin("a"));
      node.machine.hold();
      List<CompletableFuture<CommandResult>> sent =
          IntStream.range(0, 250)
              .mapToObj(number -> client.submit(pin("poster" + number)))
              .toList();
      await().atMost(TestNode.PATIENCE).until(() -> node.machine.heldEntries() > 0);
      node.machine.release();

      List<Reply> replies = sent.stream().map(result -> result.join().reply()).toList();
      assertThat(replies).extracting(Reply::getCode).containsOnly(ResultCode.OK);
      assertThat(replies).extracting(Reply::getNumber).isSorted();
      assertThat(replies.stream().collect(Collectors.groupingBy(Reply::getLogIndex)).values())
          .allMatch(ofEntry -> ofEntry.size() <= RuleLimits.ENTRY_FULL_BYTES / 250_000 + 1);
    }
  }

  @Test
  void aRequestThatFindsItsEntryFullKeepsItsIdForTheRetry() {
    try (TestNode node = new TestNode(Plugged.of(SECOND), List.of())) {
      node.execute(pin("a"));
      int fitting = RuleLimits.ENTRY_FULL_BYTES / 250_000 + 1;
      List<ExecuteRequest> requests =
          IntStream.concat(IntStream.rangeClosed(0, fitting), IntStream.of(0))
              .mapToObj(
                  number ->
                      ExecuteRequest.newBuilder()
                          .setRequestId("id" + number)
                          .setCommand(pin("poster" + number))
                          .build())
              .toList();
      LogEntry.Builder entry = LogEntry.newBuilder().setFormatVersion(5);
      requests.forEach(
          request ->
              entry
                  .addOperationsBuilder()
                  .getRequestCommandBuilder()
                  .setRequestId(request.getRequestId())
                  .setCommand(request.getCommand()));

      List<Result> results = node.machine.submit(entry.build()).join().results();

      assertThat(results.subList(fitting - 1, fitting + 2))
          .as("the last that fits, the next, and a duplicate")
          .map(result -> Replies.code(result.reply().outcome()))
          .containsExactly(ResultCode.OK, ResultCode.OVERLOADED, ResultCode.OK);
      Reply retried = node.calls().execute(requests.get(fitting));
      assertThat(retried.getCode()).isEqualTo(ResultCode.OK);
      assertThat(retried.getDuplicate()).isFalse();
    }
  }

  /** A command whose request has exactly so many bytes. */
  private static Command parcel(int bytes) {
    int header = 1 + CodedOutputStream.computeUInt32SizeNoTag(bytes);
    return Commands.call(
        "alice", Note.newBuilder().setText("parcel" + "x".repeat(bytes - header - 6)).build());
  }
}
