package io.rialto.node.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.AnnounceFloorReply;
import io.rialto.proto.cluster.BarrierReply;
import io.rialto.proto.cluster.BarrierRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.LogTail;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.NodeFloor;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.StatusRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One node on an empty directory, among members that say what a test lets them say. */
class BootstrapTest {
  private static final NodeStatus BLANK = NodeStatus.newBuilder().setBlank(true).build();
  private static final NodeStatus WITH_DATA = NodeStatus.newBuilder().setTerm(2).build();

  private static final NodeStatus LEADING =
      WITH_DATA.toBuilder().setRole(Role.LEADER).setLeaderId("n2").setCommitLogIndex(7).build();
  private static final LogTail TAIL =
      LogTail.newBuilder()
          .setTerm(1)
          .setLogIndex(9)
          .addAllVoters(List.of("n1", "n2"))
          .setComplete(true)
          .build();

  private final List<Floor> floors = new CopyOnWriteArrayList<>();
  @TempDir Path data;
  private boolean hasBootstrapOption = true;
  private boolean isNewcomer;
  private List<String> joinEndpoints = List.of();
  private final List<Other> others = new ArrayList<>();
  private Bootstrap bootstrap;

  @AfterEach
  void stop() {
    bootstrap.close();
    others.forEach(other -> other.server.shutdownNow());
  }

  @Test
  void aSingleMemberWaitsForNobody() throws Exception {
    assertThat(start().get(10, TimeUnit.SECONDS)).isTrue();
    assertThat(bootstrap.reason()).isNull();
    assertThat(floors).isEmpty();
  }

  @Test
  void aNodeStartsOnceAllOthersHoldNothing() throws Exception {
    Other late = new Other("n2", null);
    CompletableFuture<Boolean> started = start(late, new Other("n3", BLANK));
    awaitReason("waiting for n2");
    assertThat(bootstrap.isBlank()).isTrue();
    assertThat(started).isNotDone();

    late.status = BLANK;

    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aSignalThatMeetsAClusterDoesNotOutlastIt() throws Exception {
    hasBootstrapOption = false;
    Files.createFile(data.resolve("bootstrap.signal"));
    Other last = new Other("n3", WITH_DATA);
    CompletableFuture<Boolean> started = start(new Other("n2", BLANK), last);
    awaitReason("n3 holds data of this cluster");

    last.status = BLANK;

    awaitReason("this node begins no cluster by itself");
    assertThat(started).isNotDone();
  }

  @Test
  void aMemberThatHasVotedAndNothingElseHoldsNothing() throws Exception {
    NodeStatus voted = BLANK.toBuilder().setTerm(3).build();

    assertThat(start(new Other("n2", voted), new Other("n3", BLANK)).get(10, TimeUnit.SECONDS))
        .isTrue();
  }

  @Test
  void aNewMemberOfTheFirstVersionHoldsNothingUntilItHasATerm() throws Exception {
    Other first = new Other("n2", NodeStatus.getDefaultInstance());

    assertThat(start(first, new Other("n3", BLANK)).get(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void amongTwoThatHoldNothingNobodyStartsWhileTheThirdHasData() {
    CompletableFuture<Boolean> started = start(new Other("n2", BLANK), new Other("n3", WITH_DATA));

    awaitReason("n3 holds data of this cluster, n1 and n2 hold none");
    assertThat(started).isNotDone();
  }

  @Test
  void aNodeThatLostItsDataStartsWithTheFloorOfABarrier() throws Exception {
    Other second = new Other("n2", WITH_DATA);
    CompletableFuture<Boolean> started = start(second, new Other("n3", WITH_DATA));
    awaitReason("Waiting until a leader among n2 and n3 answers");
    second.status = LEADING;
    await().atMost(Duration.ofMinutes(1)).until(() -> second.barriers.get() > 1);
    assertThat(started).isNotDone();

    second.afterCommit = status -> status.toBuilder().setCommitLogIndex(8).build();

    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
    assertThat(floors).containsExactly(Floor.at(2, 8));
  }

  @Test
  void anEmptyNodeWaitsWhileTheOthersAreOfTwoClusters() throws Exception {
    Other second = new Other("n2", LEADING.toBuilder().setIncarnation(7).build());
    second.afterCommit = status -> status;
    Other third = new Other("n3", WITH_DATA.toBuilder().setIncarnation(8).build());
    CompletableFuture<Boolean> started = start(second, third);

    awaitReason("another cluster: n2 (incarnation 7), n3 (incarnation 8)");
    assertThat(floors).isEmpty();

    third.status = WITH_DATA.toBuilder().setIncarnation(7).build();
    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void anEmptyNodeTakesItsFloorFromTheMajorityAndNotFromAStrangerWithAHigherTerm()
      throws Exception {
    Other second = new Other("n2", LEADING.toBuilder().setIncarnation(7).build());
    Other third = new Other("n3", WITH_DATA.toBuilder().setIncarnation(7).build());
    Other stranger =
        new Other("n4", LEADING.toBuilder().setLeaderId("n4").setTerm(9).setIncarnation(8).build());
    second.afterCommit = status -> status;
    stranger.afterCommit = status -> status;

    assertThat(start(second, third, stranger).get(10, TimeUnit.SECONDS)).isTrue();

    assertThat(floors).containsExactly(Floor.at(2, 7));
  }

  @Test
  void aBarrierDuringWhichTheTermChangesIsNoFloor() throws Exception {
    Other second = new Other("n2", LEADING);
    second.afterCommit =
        status ->
            status.toBuilder().setTerm(3).setCommitLogIndex(status.getCommitLogIndex() + 1).build();

    assertThat(start(second, new Other("n3", WITH_DATA)).get(10, TimeUnit.SECONDS)).isTrue();

    assertThat(floors).containsExactly(Floor.at(3, 9));
  }

  @Test
  void theLeaderNeedNotBeAmongTheMembersOfTheCommandLine() throws Exception {
    Other fourth = new Other("n4", LEADING);
    fourth.afterCommit = status -> status;
    NodeStatus.Builder following = WITH_DATA.toBuilder().setLeaderId("n4");
    following.addMembersBuilder().setNodeId("n4").setEndpoint(fourth.endpoint());

    CompletableFuture<Boolean> started =
        start(new Other("n2", following.build()), new Other("n3", null));
    others.add(fourth);

    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
    assertThat(floors).containsExactly(Floor.at(2, 7));
  }

  @Test
  void aNodeThatJoinsBeginsNoClusterAndGetsAFloorToo() throws Exception {
    isNewcomer = true;
    Other second = new Other("n2", BLANK);
    CompletableFuture<Boolean> started = start(second);
    awaitReason("joining: no leader answers");
    assertThat(started).isNotDone();

    second.members = List.of("n2");
    second.afterCommit = status -> status;
    second.status = LEADING;

    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
    assertThat(floors).containsExactly(Floor.at(2, 7));
  }

  @Test
  void aFloorCountsOnlyOnceItsLeaderHasCommittedAnotherEntryAfterTheAnnouncement()
      throws Exception {
    Other second = new Other("n2", LEADING);
    second.afterCommit =
        status -> status.toBuilder().setTerm(second.announced.isEmpty() ? 2 : 3).build();

    assertThat(start(second, new Other("n3", WITH_DATA)).get(1, TimeUnit.MINUTES)).isTrue();

    assertThat(second.announced).extracting(NodeFloor::getTerm).containsExactly(2L, 3L);
    assertThat(floors).endsWith(Floor.at(3, 7));
  }

  @Test
  void aJoinedNodeWhoseFirstMembersAreGoneAsksThoseOfItsCommandLine() throws Exception {
    isNewcomer = true;
    Other fourth = new Other("n4", null);
    fourth.afterCommit = status -> status;
    joinEndpoints = List.of(fourth.endpoint());
    CompletableFuture<Boolean> started = start(new Other("n2", null));
    others.add(fourth);
    awaitReason("joining: no leader answers");

    NodeStatus.Builder leading = LEADING.toBuilder().setLeaderId("n4");
    leading
        .addMembersBuilder()
        .setNodeId("n4")
        .setRaftEndpoint("h:4")
        .setEndpoint(fourth.endpoint());
    fourth.members = List.of();
    fourth.status = leading.build();

    assertThat(started.get(1, TimeUnit.MINUTES)).isTrue();
    assertThat(floors).containsExactly(Floor.at(2, 7));
  }

  @Test
  void ofTwoVotersTheOthersLastEntryIsTheFloorIfItHasEverything() throws Exception {
    Other second = new Other("n2", WITH_DATA);
    second.members = List.of("n1", "n2");
    CompletableFuture<Boolean> started = start(second);
    awaitReason("Restart n2 with this node's version");

    second.endsWith(TAIL.toBuilder().addVoters("n3").addAllOldVoters(List.of("n1", "n2")));
    awaitReason("has a change to the voters n1, n2, n3");
    second.endsWith(TAIL.toBuilder().addAllOldVoters(List.of("n1", "n2", "n3")));
    awaitReason("has a change to the voters n1, n2, who");
    second.endsWith(TAIL.toBuilder().setComplete(false));
    awaitReason("waiting until the log of n2 is complete");
    assertThat(started).isNotDone();

    second.endsWith(TAIL.toBuilder());

    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
    assertThat(floors).containsExactly(new Floor(1, 9, 2));
  }

  @ParameterizedTest
  @CsvSource({"n2, n3, 1, 12", "n3, n2, 1, 12", "n2, n3, 2, 8"})
  void aFormerVoterThatStillListsTheTwoDoesNotHideTheCurrentOne(
      String formerId, String currentId, long term, long logIndex) throws Exception {
    Other former = new Other(formerId, WITH_DATA);
    former.members = List.of("n1", formerId);
    former.endsWith(TAIL.toBuilder().clearVoters().addVoters("n1").addAllOldVoters(former.members));
    Other current = new Other(currentId, WITH_DATA);
    current.members = List.of("n1", currentId);
    LogTail.Builder tail =
        LogTail.newBuilder().setTerm(term).setLogIndex(logIndex).addAllVoters(current.members);
    current.endsWith(tail);
    CompletableFuture<Boolean> started = start(former, current);
    awaitReason("waiting until the log of " + currentId + " is complete");

    current.endsWith(tail.setComplete(true));

    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
    assertThat(floors).containsExactly(new Floor(term, logIndex, 2));
  }

  @Test
  void twoMembersOnTheCommandLineAreNoProofOfTwoVoters() {
    Other second = new Other("n2", WITH_DATA);
    second.members = List.of("n1", "n2", "n3");
    second.endsWith(TAIL.toBuilder().addVoters("n3"));

    CompletableFuture<Boolean> started = start(second);

    awaitReason("Waiting until a leader among n2 answers");
    assertThat(started).isNotDone();
  }

  @Test
  void anotherClustersNodeIsNoMember() {
    Other strange = new Other("n2", BLANK);
    strange.clusterId = "another";
    CompletableFuture<Boolean> started = start(strange, new Other("n3", BLANK));

    awaitReason("where n2 should be, another node or cluster answers");
    assertThat(started).isNotDone();
  }

  @Test
  void aNodeThatAClusterDoesNotHaveIsToldThatItCannotJoinYet() {
    Other second = new Other("n2", LEADING);
    second.members = List.of("n2", "n3");
    second.afterCommit = status -> status;
    CompletableFuture<Boolean> started = start(second, new Other("n3", null));

    awaitReason("this node is not among the --members of n2");
    awaitReason("start it with --join to become a member");
    assertThat(started).isNotDone();
  }

  @Test
  void aNodeThatIsStoppedWhileItWaitsDoesNotStart() throws Exception {
    CompletableFuture<Boolean> started = start(new Other("n2", null));
    awaitReason("waiting for n2");

    bootstrap.close();

    assertThat(started.get(10, TimeUnit.SECONDS)).isFalse();
  }

  @Test
  void aNodeThatIsLeftAloneWithItsDataSaysWhoseIsMissing() {
    Other second = new Other("n2", BLANK);
    prepare(second, new Other("n3", BLANK));

    bootstrap.started(() -> true);

    awaitReason("n1 holds data of this cluster, n2 and n3 hold none");
    assertThat(bootstrap.isBlank()).isFalse();
    second.status = WITH_DATA;
    await().atMost(Duration.ofMinutes(1)).until(() -> bootstrap.reason() == null);
  }

  @Test
  void aNodeWithALeaderHasNothingToSay() {
    Other second = new Other("n2", BLANK);
    prepare(second);
    boolean[] leaderless = {true};
    bootstrap.started(() -> leaderless[0]);
    awaitReason("n1 holds data");

    leaderless[0] = false;

    await().atMost(Duration.ofMinutes(1)).until(() -> bootstrap.reason() == null);
  }

  private void awaitReason(String part) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(bootstrap::reason, reason -> reason != null && reason.contains(part));
  }

  /** Node n1, on an empty directory. */
  private CompletableFuture<Boolean> start(Other... members) {
    prepare(members);
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    Thread main =
        new Thread(
            () -> {
              try {
                started.complete(bootstrap.await((floor, voters) -> floors.add(floor)));
              } catch (InterruptedException
                  | IOException
                  | ForeignDirectoryException
                  | RuntimeException e) {
                started.completeExceptionally(e);
              }
            });
    main.setDaemon(true);
    main.start();
    return started;
  }

  private void prepare(Other... members) {
    others.addAll(List.of(members));
    String list =
        others.stream()
            .map(
                other -> "," + other.id + "=" + other.id + ":1/127.0.0.1:" + other.server.getPort())
            .reduce("n1=h:1/h:2", String::concat);
    List<Member> all = Member.parseAll(list);
    Membership membership =
        isNewcomer
            ? Membership.ofNewcomer("c1", all.get(0), all.subList(1, all.size()))
            : new Membership("c1", "n1", all);
    bootstrap =
        new Bootstrap(
            membership,
            new BootstrapPermit(hasBootstrapOption, data),
            Set.of(),
            joinEndpoints,
            Transport.plainText());
  }

  /** Another member: silent while it has no status. */
  private static final class Other extends ClusterGrpc.ClusterImplBase {
    private final String id;
    private final Server server;
    private volatile String clusterId = "c1";
    private volatile List<String> members = List.of("n1");
    private volatile NodeStatus status;
    private final AtomicInteger barriers = new AtomicInteger();
    private final List<NodeFloor> announced = new CopyOnWriteArrayList<>();

    /** What a barrier makes of the status; null while it commits none. */
    private volatile UnaryOperator<NodeStatus> afterCommit;

    Other(String id, NodeStatus status) {
      this.id = id;
      this.status = status;
      try {
        server =
            NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(this)
                .addService(new Barriers())
                .addService(new Announcements())
                .build()
                .start();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    String endpoint() {
      return "127.0.0.1:" + server.getPort();
    }

    void endsWith(LogTail.Builder tail) {
      status = WITH_DATA.toBuilder().setLogTail(tail).build();
    }

    private boolean commits() {
      barriers.incrementAndGet();
      UnaryOperator<NodeStatus> change = afterCommit;
      if (change != null) {
        status = change.apply(status);
      }
      return change != null;
    }

    @Override
    public void status(StatusRequest request, StreamObserver<NodeStatus> replies) {
      NodeStatus now = status;
      if (now == null) {
        replies.onError(Status.UNAVAILABLE.asException());
        return;
      }
      NodeStatus.Builder answer = now.toBuilder().setClusterId(clusterId).setNodeId(id);
      members.forEach(
          member ->
              answer
                  .addMembersBuilder()
                  .setNodeId(member)
                  .setRaftEndpoint("h:1")
                  .setEndpoint("h:2"));
      replies.onNext(answer.build());
      replies.onCompleted();
    }

    private final class Barriers extends PeersGrpc.PeersImplBase {
      @Override
      public void barrier(BarrierRequest request, StreamObserver<BarrierReply> replies) {
        if (commits()) {
          replies.onNext(BarrierReply.getDefaultInstance());
          replies.onCompleted();
        } else {
          replies.onError(Status.UNAVAILABLE.asException());
        }
      }
    }

    private final class Announcements extends MembershipGrpc.MembershipImplBase {
      @Override
      public void announceFloor(NodeFloor floor, StreamObserver<AnnounceFloorReply> replies) {
        announced.add(floor);
        replies.onNext(AnnounceFloorReply.getDefaultInstance());
        replies.onCompleted();
      }
    }
  }
}
