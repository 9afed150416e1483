package io.rialto.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One node on an empty directory, among members that say what a test lets them say. */
class BootstrapTest {
  private static final NodeStatus BLANK = NodeStatus.newBuilder().setBlank(true).build();
  private static final NodeStatus WITH_DATA = NodeStatus.newBuilder().setTerm(2).build();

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
  void aNodeThatLostItsDataStartsOnceAStrictReadIsAnswered() throws Exception {
    Other second = new Other("n2", WITH_DATA);
    CompletableFuture<Boolean> started = start(second, new Other("n3", WITH_DATA));
    awaitReason("Waiting until a leader among n2 and n3 answers");
    assertThat(started).isNotDone();

    second.answersStrictReads = true;

    assertThat(started.get(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void ofTwoMembersTheOthersAnswerIsEnough() throws Exception {
    assertThat(start(new Other("n2", WITH_DATA)).get(10, TimeUnit.SECONDS)).isTrue();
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
    Other second = new Other("n2", WITH_DATA);
    second.members = List.of("n2", "n3");
    second.answersStrictReads = true;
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
                started.complete(bootstrap.await());
              } catch (InterruptedException | RuntimeException e) {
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
    bootstrap =
        new Bootstrap(
            new Membership("c1", "n1", Member.parseAll(list)), Set.of(), Transport.plainText());
  }

  /** Another member: silent while it has no status. */
  private static final class Other extends ClusterGrpc.ClusterImplBase {
    private final String id;
    private final Server server;
    private volatile String clusterId = "c1";
    private volatile List<String> members = List.of("n1");
    private volatile NodeStatus status;
    private volatile boolean answersStrictReads;

    Other(String id, NodeStatus status) {
      this.id = id;
      this.status = status;
      try {
        server =
            NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(this)
                .addService(new Reads())
                .build()
                .start();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void status(StatusRequest request, StreamObserver<NodeStatus> replies) {
      NodeStatus now = status;
      if (now == null) {
        replies.onError(Status.UNAVAILABLE.asException());
        return;
      }
      NodeStatus.Builder answer = now.toBuilder().setClusterId(clusterId).setNodeId(id);
      members.forEach(member -> answer.addMembersBuilder().setNodeId(member));
      replies.onNext(answer.build());
      replies.onCompleted();
    }

    private final class Reads extends TradingGrpc.TradingImplBase {
      @Override
      public void summary(SummaryRequest request, StreamObserver<SummaryReply> replies) {
        boolean answered = answersStrictReads && request.getConsistency() == Consistency.STRICT;
        replies.onNext(
            SummaryReply.newBuilder()
                .setCode(answered ? ResultCode.UNKNOWN_USER : ResultCode.NOT_LEADER)
                .build());
        replies.onCompleted();
      }
    }
  }
}
