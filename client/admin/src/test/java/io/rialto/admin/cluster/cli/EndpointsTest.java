package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.MoveMemberReply;
import io.rialto.proto.cluster.MoveMemberRequest;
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
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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
  /** The last entry. It does not advance the applied index, and a removal must have seen it. */
  private static final long CONFIGURATION_LOG_INDEX = 6;

  private final Map<String, Server> nodes = new ConcurrentSkipListMap<>();
  private final List<String> snapshots = new CopyOnWriteArrayList<>();
  private final List<String> removers = new CopyOnWriteArrayList<>();
  private final Map<String, Consumer<NodeStatus.Builder>> quirks = new ConcurrentSkipListMap<>();
  private final List<Member> moves = new CopyOnWriteArrayList<>();
  private final Queue<Status> moveRefusals = new ConcurrentLinkedQueue<>();
  private volatile String leader = "n1";

  @BeforeEach
  void start() throws IOException {
    startNode("n1");
    startNode("n2");
  }

  private void startNode(String id) throws IOException {
    nodes.put(
        id,
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(new ScriptedNode(id))
            .build()
            .start());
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
    int ended = ClusterVerb.withOnly(words[0]).setOut(writer).setErr(writer).execute(words);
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

  private Member advertised(String id) {
    return Member.newBuilder()
        .setNodeId(id)
        .setRaftEndpoint(id + ":7101")
        .setEndpoint(endpoint(id))
        .build();
  }

  private String moveN2() {
    return "move n2 --keep-data --to n2:7101/" + endpoint("n2");
  }

  @Test
  void aMoveIsAskedForAgainWhileTheLeaderIsUnavailable() {
    moveRefusals.add(Status.UNAVAILABLE);

    assertThat(runOnBoth(0, moveN2() + " --json"))
        .contains("{\"node\":\"n2\",\"action\":\"moved\"}")
        .doesNotContain("--move-to");
    assertThat(moves).containsExactly(advertised("n2"));
  }

  @Test
  void theLeadersRefusalOfAMoveIsShown() {
    moveRefusals.add(Status.FAILED_PRECONDITION.withDescription("stop it first"));

    assertThat(runOnBoth(1, moveN2())).contains("n2 was not recorded", "stop it first");
  }

  @Test
  void theOperatorIsToldToStopANodeOnlyIfItCanMove() {
    String elsewhere = "move n2 --keep-data --wait 0 --to n2:7102/" + endpoint("n2");
    moveRefusals.add(Status.FAILED_PRECONDITION);
    assertThat(runOnBoth(1, elsewhere)).contains("--move-to n2:7102/", "waits again");

    moveRefusals.add(Status.PERMISSION_DENIED);
    assertThat(runOnBoth(1, elsewhere)).contains("PERMISSION_DENIED").doesNotContain("--move-to");
    assertThat(moves).isEmpty();
  }

  @Test
  void withoutANodeAllAdvertisedAddressesAreRecorded() {
    assertThat(runOnBoth(0, "move --keep-data --json"))
        .contains("{\"nodes\":[\"n1\",\"n2\"],\"action\":\"recorded\"}");
    assertThat(moves).containsExactly(advertised("n1"), advertised("n2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "move",
        "move --keep-data --to h:1/h:2",
        "move n2 --keep-data",
        "move n2 --keep-data --to h:1",
        "move n2 --keep-data --to h:1/h:1",
        "move n2 --keep-data --to h:1/h:70000"
      })
  void anIncompleteMoveIsAUsageError(String words) {
    assertThat(runOnBoth(2, words)).doesNotContain("Exception");
  }

  @Test
  void aVoterStaysUntilItsSuccessorReachesTheOthers() throws IOException {
    startNode("n2.2");
    quirks.put(
        "n2.2",
        status ->
            status.addPeerLinksBuilder().setNodeId("n1").setRaftEndpoint("old:1").setError("no"));

    assertThat(runOnBoth(1, "replace n2 --wait 0"))
        .contains("n2.2 cannot reach n1 at old:1 (no)", "cluster move --keep-data");
    assertThat(removers).isEmpty();

    quirks.put("n2.2", status -> status.addPeerLinksBuilder().setNodeId("n1").setReached(true));
    assertThat(runOnBoth(1, "replace n2 --wait 0")).contains("none could fail");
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
              .setAdvertised(advertised(id))
              .setAppliedLogIndex(5)
              .setCommitLogIndex(CONFIGURATION_LOG_INDEX)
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
    public void moveMember(MoveMemberRequest request, StreamObserver<MoveMemberReply> replies) {
      Status refusal = moveRefusals.poll();
      if (refusal == null) {
        moves.add(request.getMember());
        answer(replies, MoveMemberReply.newBuilder().setLogIndex(6).build());
      } else {
        replies.onError(refusal.asRuntimeException());
      }
    }

    @Override
    public void removeMember(
        RemoveMemberRequest request, StreamObserver<RemoveMemberReply> replies) {
      if (request.getSeenLogIndex() >= CONFIGURATION_LOG_INDEX) {
        removers.add(id);
      }
      replies.onError(
          Status.FAILED_PRECONDITION.withDescription("none could fail").asRuntimeException());
    }
  }
}
