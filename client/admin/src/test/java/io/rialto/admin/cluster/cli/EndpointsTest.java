package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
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
import java.util.function.Consumer;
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
  private final List<String> removers = new CopyOnWriteArrayList<>();
  private final Map<String, Consumer<NodeStatus.Builder>> quirks = new ConcurrentSkipListMap<>();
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
    return execute(exitCode, subcommand, node, "--endpoints", endpoint("n2"));
  }

  private String runOnBoth(int exitCode, String words) {
    return execute(
        exitCode, (words + " --endpoints " + endpoint("n1") + "," + endpoint("n2")).split(" "));
  }

  private String execute(int exitCode, String... words) {
    StringWriter said = new StringWriter();
    PrintWriter writer = new PrintWriter(said, true);
    int ended = new CommandLine(new ClusterVerb()).setOut(writer).setErr(writer).execute(words);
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

  /** n1 leads a cluster of its own, and n2 one that lists both. */
  private void split(long incarnationOfN1, long termOfN1) {
    leader = "n2";
    quirks.put(
        "n1",
        status ->
            status
                .setClusterLife(incarnationOfN1)
                .setTerm(termOfN1)
                .setRole(Role.LEADER)
                .setLeaderId("n1")
                .clearHashAt()
                .removeMembers(1));
  }

  @ParameterizedTest
  @ValueSource(longs = {7, 8})
  void statusFailsAndNamesBothClusters(long incarnation) {
    assertThat(runOnBoth(0, "status")).doesNotContain("different clusters");
    split(incarnation, 0);

    assertThat(runOnBoth(1, "status"))
        .contains(
            "FOREIGN",
            "n2 leads; the 1 that answer hold identical state",
            "incarnation 7, led by n2: n2 at " + endpoint("n2"),
            "incarnation " + incarnation + ", led by n1: n1 at " + endpoint("n1"));
    assertThat(run(1, "status", "--json"))
        .contains("\"foreign\":true", "\"hashesAgree\":true", "\"incarnation\":\"7\"");
  }

  @Test
  void aStrangerGetsNoOrderAndTheLeaderIsAskedToRemoveIt() {
    split(8, 9);

    assertThat(runOnBoth(1, "snapshot n1")).contains("another cluster");
    assertThat(runOnBoth(1, "lead n1")).contains("another cluster");
    assertThat(runOnBoth(1, "scrub n1")).contains("another cluster");
    runOnBoth(0, "snapshot leader");
    runOnBoth(1, "remove n1");
    assertThat(snapshots).containsExactly("n2");
    assertThat(removers).containsOnly("n2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "add", "remove n1", "replace n1", "lead n1", "upgrade"})
  void theEndpointsOfTwoHealthyClustersAreRefused(String subcommand) {
    split(8, 9);
    quirks.put("n2", status -> status.removeMembers(0));

    assertThat(runOnBoth(1, subcommand)).contains("belong to different clusters");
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
              .setClusterLife(7)
              .setAppliedLogIndex(5)
              .setHashAt(ByteString.copyFrom(new byte[32]))
              .setNodeId(id)
              .setRole(id.equals(leader) ? Role.LEADER : Role.FOLLOWER)
              .setLeaderId(leader)
              .setReady(true);
      for (String member : nodes.keySet()) {
        status.addMembersBuilder().setNodeId(member).setEndpoint(endpoint(member));
      }
      quirks.getOrDefault(id, none -> {}).accept(status);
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
      removers.add(id);
      replies.onError(
          Status.FAILED_PRECONDITION.withDescription("none could fail").asRuntimeException());
    }
  }
}
