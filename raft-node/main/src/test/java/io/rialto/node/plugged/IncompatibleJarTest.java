package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.jar;
import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.plugin.ContractFiles;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Code;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.GetSchemaReply;
import io.rialto.proto.cluster.GetSchemaRequest;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.cluster.UpgradeRowsRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Neither a jar nor a caller gets to read what was written for an incompatible schema. */
class IncompatibleJarTest {
  private static final Code FIRST = jar(Edition.First.class, 0);
  private static final Code RENUMBERED = jar(Edition.Renumbered.class, 0);
  private static final Command FITTING = Commands.call("alice", Board.note("a"));
  private static final ByteString CONFLICTING =
      SchemaFingerprint.of(new Edition.Renumbered().contract().getMethods().get(0).getInputType());

  @Test
  void anUpgradeNeedsTheDigestOfAnIncompatibleJar() {
    try (TestNode node = new TestNode(Plugged.of(RENUMBERED), logOfFirstJar())) {
      for (String other : List.of("", FIRST.digest(), RENUMBERED.digest().substring(0, 11))) {
        assertThatThrownBy(() -> node.upgrade(other).join())
            .hasMessageContaining("board.Note.text: number changed from 1 to 2")
            .hasMessageContaining("--accept-incompatible " + RENUMBERED.digest().substring(0, 12));
      }
      assertThat(node.machine.standing().codeDigest()).isEqualTo(FIRST.digest());

      node.upgrade(RENUMBERED.digest().substring(0, 12)).join();

      assertThat(node.machine.standing().codeDigest()).isEqualTo(RENUMBERED.digest());
    }
  }

  @Test
  void aCallOfAnIncompatibleSchemaIsRefusedButARetryGetsItsReply() {
    Command conflicting = FITTING.toBuilder().setSchemaFingerprint(CONFLICTING).build();
    try (TestNode node = new TestNode(Plugged.of(FIRST), List.of())) {
      Reply refused = node.calls().execute(request("new", conflicting));
      assertThat(node.calls().execute(request("id", FITTING)).getCode()).isEqualTo(ResultCode.OK);
      QueryReply query =
          node.calls()
              .query(
                  QueryRequest.newBuilder()
                      .setCall(MachineCalls.of(BoardProto.Prefix.getDefaultInstance()))
                      .setSchemaFingerprint(CONFLICTING)
                      .build());

      assertThat(List.of(refused.getCode(), query.getCode()))
          .containsOnly(ResultCode.INVALID_ARGUMENT);
      assertThat(List.of(refused.getReason(), query.getReason()))
          .containsOnly(SchemaFingerprint.REASON);
      assertThat(node.calls().execute(request("id", conflicting)).getDuplicate()).isTrue();
      assertThat(node.machine.log())
          .flatMap(LogEntry::getOperationsList)
          .map(logged -> logged.getRequestCommand().getCommand())
          .containsExactly(pin("a"));
    }
  }

  @Test
  void aCommandThatWaitsWhileTheJarChangesIsCheckedAgain() throws Exception {
    try (TestNode node = new TestNode(Plugged.of(jar(Edition.Fixed.class, 0)), logOfFirstJar())) {
      node.execute(pin("ready"));
      node.machine.hold();
      var unused = node.ingress.sequencer().upgradeRows(node.machine.leadership().term());
      Future<Reply> queued = node.futures().execute(request("id", FITTING));
      // A connection's calls are taken in order, so the command is queued by then.
      node.execute(TestNode.add("alice", 1));

      node.machine.release();

      assertThat(queued.get().getCode()).isEqualTo(ResultCode.OVERLOADED);
      Reply retried = node.calls().execute(request("id", FITTING));
      assertThat(retried.getCode()).isEqualTo(ResultCode.OK);
      assertThat(retried.getDuplicate()).isFalse();
    }
  }

  @Tag("full")
  @Test
  void aNodeServesTheJarInForceAndTakesOverOnlyWithTheDigest(@TempDir Path directory) {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", Plugged.of(FIRST));
      cluster.execute(pin("a"));
      var unused = cluster.futures("n1").execute(request("", pin("poison")));
      await().atMost(TestNode.PATIENCE).until(() -> cluster.halts.toString().contains("APPLY"));
      cluster.stopAll();
      cluster.halts.clear();

      cluster.start("n1", Plugged.of(RENUMBERED));
      var waiting = ClusterGrpc.newBlockingStub(cluster.channel("n1"));
      await()
          .atMost(TestNode.PATIENCE)
          .ignoreExceptions()
          .until(
              () ->
                  waiting
                      .status(StatusRequest.getDefaultInstance())
                      .toString()
                      .contains("--accept-incompatible"));
      GetSchemaReply served = waiting.getSchema(GetSchemaRequest.getDefaultInstance());
      assertThat(served.getDigest()).isEqualTo(FIRST.digest());
      assertThat(
              ContractFiles.parse(served.getName(), served.getFilesList(), false)
                  .schema()
                  .toProto())
          .isEqualTo(BoardProto.getDescriptor().toProto());
      cluster.stopAll();

      cluster.start("n1", Plugged.of(RENUMBERED).acceptingIncompatible(RENUMBERED.digest()));
      assertThat(cluster.execute(pin("after")).getCode()).isEqualTo(ResultCode.OK);
      cluster.stopAll();

      cluster.start("n1", Plugged.of(FIRST));
      cluster.execute(pin("ready"));
      var calls = ClusterGrpc.newBlockingStub(cluster.channel("n1"));
      var rollback = UpgradeRowsRequest.newBuilder();
      assertThatThrownBy(() -> calls.upgradeRows(rollback.build()))
          .hasMessageContaining("is incompatible");
      assertThat(
              calls
                  .upgradeRows(rollback.setAcceptIncompatibleDigest(FIRST.digest()).build())
                  .getMachineDigest())
          .isEqualTo(FIRST.digest());
    }
  }

  private static List<LogEntry> logOfFirstJar() {
    try (TestNode node = new TestNode(Plugged.of(FIRST), List.of())) {
      node.execute(pin("first"));
      return node.machine.log();
    }
  }

  private static ExecuteRequest request(String id, Command command) {
    return ExecuteRequest.newBuilder().setRequestId(id).setCommand(command).build();
  }
}
