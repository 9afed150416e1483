package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.RemoveMemberReply;
import io.rialto.proto.cluster.RemoveMemberRequest;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.cluster.TakeSnapshotReply;
import io.rialto.proto.cluster.TakeSnapshotRequest;
import io.rialto.proto.cluster.TransferLeadershipReply;
import io.rialto.proto.cluster.TransferLeadershipRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Subcommands on a cluster whose processes are elsewhere: two scripted nodes. */
class EndpointsTest {
  private final Map<String, Server> nodes = new ConcurrentSkipListMap<>();
  private final List<String> snapshots = new CopyOnWriteArrayList<>();
  private volatile String leader = "n1";

  @BeforeEach
  void start() throws IOException {
    for (String id : List.of("n1", "n2")) {
      nodes.put(
          id,
          NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
              .addService(new ScriptedNode(id))
              .build()
              .start());
    }
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(Server::shutdownNow);
  }

  private String endpoint(String id) {
    return "127.0.0.1:" + nodes.get(id).getPort();
  }

  private String run(int exitCode, String subcommand, String node) {
    StringWriter said = new StringWriter();
    PrintWriter writer = new PrintWriter(said, true);
    int ended =
        new CommandLine(new ClusterVerb())
            .setOut(writer)
            .setErr(writer)
            .execute(subcommand, node, "--endpoints", endpoint("n2"));
    assertThat(ended).as("%s", said).isEqualTo(exitCode);
    return said.toString();
  }

  @Test
  void onlySubcommandsThatNeedLocalProcessesOrFilesLackEndpoints() {
    assertThat(
            new CommandLine(new ClusterVerb())
                .getSubcommands().entrySet().stream()
                    .filter(
                        verb -> verb.getValue().getCommandSpec().findOption("--endpoints") == null)
                    .map(Map.Entry::getKey))
        .containsExactlyInAnyOrder(
            "up", "down", "kill", "pause", "resume", "restart", "recover", "log", "helper");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "add",
        "remove n1",
        "replace n1",
        "move n1",
        "lead n1",
        "snapshot n1",
        "upgrade",
        "symbols"
      })
  void aMissingCertificateIsAUsageError(String subcommand) {
    StringWriter said = new StringWriter();
    int ended =
        new CommandLine(new ClusterVerb())
            .setErr(new PrintWriter(said, true))
            .execute((subcommand + " --tls missing --endpoints " + endpoint("n2")).split(" "));

    assertThat(ended).as("%s", said).isEqualTo(2);
    assertThat(said.toString()).contains("nodes-ca.crt").doesNotContain("Exception");
  }

  @Test
  void leadAndSnapshotReachTheNamedNode() {
    assertThat(run(0, "lead", "follower"))
        .contains("made leader n2", "cluster status --endpoints " + endpoint("n2"));
    run(0, "snapshot", "1");
    run(0, "snapshot", "leader");

    assertThat(snapshots).containsExactly("n1", "n2");
    assertThat(run(1, "lead", "n9")).contains("no n9 in this cluster; there are n1, n2");
  }

  @Test
  void aRefusedRemovalLeavesTheLeadershipAlone() {
    assertThat(run(1, "remove", "n1")).contains("n1 stays a member", "none could fail");
    assertThat(leader).isEqualTo("n1");

    assertThat(run(1, "remove", "n9")).contains("n9 is not a member").doesNotContain("stays");
  }

  private final class ScriptedNode extends ClusterGrpc.ClusterImplBase {
    private final String id;

    ScriptedNode(String id) {
      this.id = id;
    }

    private <R> void answer(StreamObserver<R> replies, R reply) {
      replies.onNext(reply);
      replies.onCompleted();
    }

    @Override
    public void status(StatusRequest request, StreamObserver<NodeStatus> replies) {
      NodeStatus.Builder status =
          NodeStatus.newBuilder()
              .setClusterId("c1")
              .setNodeId(id)
              .setRole(id.equals(leader) ? Role.LEADER : Role.FOLLOWER)
              .setLeaderId(leader)
              .setReady(true);
      for (String member : nodes.keySet()) {
        status.addMembersBuilder().setNodeId(member).setEndpoint(endpoint(member));
      }
      answer(replies, status.build());
    }

    @Override
    public void transferLeadership(
        TransferLeadershipRequest request, StreamObserver<TransferLeadershipReply> replies) {
      leader = request.getNodeId();
      answer(replies, TransferLeadershipReply.getDefaultInstance());
    }

    @Override
    public void takeSnapshot(
        TakeSnapshotRequest request, StreamObserver<TakeSnapshotReply> replies) {
      snapshots.add(id);
      answer(replies, TakeSnapshotReply.getDefaultInstance());
    }

    @Override
    public void removeMember(
        RemoveMemberRequest request, StreamObserver<RemoveMemberReply> replies) {
      replies.onError(
          Status.FAILED_PRECONDITION.withDescription("none could fail").asRuntimeException());
    }
  }
}
