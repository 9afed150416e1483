package io.rialto.node.cluster.move;

import static io.rialto.node.ingress.TestNode.add;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.FreePorts;
import io.rialto.node.NodeCluster;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.member.Member;
import io.rialto.node.raft.ratis.floor.FloorMark;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.MoveMemberRequest;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that get new addresses and keep their data. */
@Tag("extended")
class MemberMovesTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path work;
  private NodeCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void found(String... ids) {
    cluster = new NodeCluster(work, ids);
    cluster.startAll();
    cluster.awaitReady();
    deposit();
    for (String id : ids) {
      await()
          .atMost(PATIENCE)
          .until(() -> Files.exists(cluster.directoryOf(id).resolve("addresses")));
    }
  }

  private void deposit() {
    assertThat(cluster.execute(add("alice", 1)).getCode()).isEqualTo(ResultCode.OK);
  }

  private String follower() {
    return cluster.leader().equals("n3") ? "n2" : "n3";
  }

  /** Starts the node with --move-to, and returns once it says that it waits. */
  private Member startElsewhere(String id) {
    Member target = cluster.moveTo(id);
    cluster.open(id);
    cluster.launch(id);
    awaitStatus(id, status -> status.getWaits().contains("cluster move " + id + " --keep-data"));
    return target;
  }

  private NodeStatus awaitStatus(String id, Predicate<NodeStatus> condition) {
    return await().atMost(PATIENCE).ignoreExceptions().until(() -> cluster.status(id), condition);
  }

  private long move(Member target) {
    return ClusterGrpc.newBlockingStub(cluster.channel(cluster.leader()))
        .withDeadlineAfter(PATIENCE.toSeconds(), SECONDS)
        .moveMember(MoveMemberRequest.newBuilder().setMember(target.toProto()).build())
        .getLogIndex();
  }

  private long moveOnceGone(Member target) {
    return await()
        .atMost(PATIENCE)
        .ignoreExceptionsMatching(
            refusal -> Status.fromThrowable(refusal).getCode() == Status.Code.UNAVAILABLE)
        .until(() -> move(target), index -> true);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @Test
  void aStaleCopyWaitsUntilItIsMovedAndTheOldDirectoryIsRefused() throws IOException {
    found("n1", "n2", "n3");
    String id = follower();
    Path own = cluster.directoryOf(id);
    cluster.stop(id);
    copy(own, work.resolve("stale"));
    cluster.start(id);
    deposit();
    cluster.stop(id);
    Files.move(own, work.resolve("old"));
    Files.move(work.resolve("stale"), own);

    var former =
        cluster.members().stream()
            .filter(member -> member.id().equals(id))
            .findAny()
            .orElseThrow()
            .toProto();
    Member target = startElsewhere(id);
    assertThat(cluster.status(id).getMoving()).isTrue();
    assertThat(FloorMark.read(own).floor()).isEmpty();
    long index = moveOnceGone(target);
    cluster.awaitReady();

    assertThat(move(target)).as("asked again").isZero();
    var leader =
        ClusterGrpc.newBlockingStub(cluster.channel(cluster.leader())).withDeadlineAfter(PATIENCE);
    MoveMemberRequest back =
        MoveMemberRequest.newBuilder().setMember(former).setSeenLogIndex(index - 1).build();
    assertThatThrownBy(() -> leader.moveMember(back))
        .as("a request from before the move")
        .hasMessageContainingAll("UNAVAILABLE", "since this request");
    assertThat(cluster.status(id).getAppliedLogIndex()).isGreaterThan(index);
    for (Member member : cluster.members()) {
      awaitStatus(member.id(), status -> status.getMembersList().contains(target.toProto()));
    }

    // With the old command line, the moved directory stays at its new address, and counts there.
    cluster.stop(id);
    cluster.forgetMoveOption(id);
    cluster.start(id);
    cluster.stop(id.equals("n3") ? "n2" : "n3");
    deposit();
    assertThat(cluster.halts).isEmpty();

    cluster.stop(id);
    Files.move(own, work.resolve("moved"));
    Files.move(work.resolve("old"), own);
    cluster.open(id);
    cluster.launch(id);
    await().atMost(PATIENCE).until(() -> !cluster.halts.isEmpty());
    assertThat(cluster.halts).singleElement().asString().contains("IDENTITY", "has moved to");
    cluster.stop(id);
    assertThatThrownBy(() -> cluster.open(id)).hasStackTraceContaining("has not moved along");
  }

  @Test
  void aMoveIsRefusedUnlessTheMemberAloneWaitsAtTheNewAddress() {
    found("n1", "n2", "n3");
    String id = follower();
    Member running =
        cluster.members().stream().filter(it -> it.id().equals(id)).findAny().orElseThrow();
    Member other = cluster.members().get(0);
    Member nowhere = cluster.moveTo(id);

    assertRefused(nowhere, "no node answers at");
    assertRefused(new Member(id, nowhere.raft(), other.service()), "is n1, not " + id);
    assertRefused(new Member(id, other.raft(), nowhere.service()), "is the Raft address of n1");
    assertRefused(new Member(id, nowhere.raft(), running.service()), "has other addresses");
    assertRefused(new Member("n9", nowhere.raft(), nowhere.service()), "no member n9");
    assertThat(move(running)).isZero();
  }

  @Test
  void aMoveIsRefusedIfTheVotersCannotReachTheNewRaftPort() {
    found("n1", "n2", "n3");
    String id = follower();
    cluster.stop(id);
    Member target = cluster.moveTo(id);
    cluster.addOptions("--listen=127.0.0.1:" + FreePorts.next() + "/" + target.service());
    cluster.open(id);
    cluster.launch(id);
    awaitStatus(id, NodeStatus::getMoving);

    assertThatThrownBy(() -> moveOnceGone(target))
        .hasMessageContaining("cannot connect to " + target.raft());
  }

  @Test
  void aMovedNodeThatHasLostItsAddressesSaysWhereTheClusterHasIt() throws IOException {
    found("n1", "n2", "n3");
    String id = follower();
    cluster.stop(id);
    Member target = startElsewhere(id);
    moveOnceGone(target);
    cluster.awaitReady();
    cluster.stop(id);
    Files.delete(cluster.directoryOf(id).resolve("addresses"));

    cluster.moveTo(id);
    cluster.open(id);
    cluster.launch(id);

    awaitStatus(id, status -> status.getWaits().contains("--move-to " + target.addresses()));
  }

  private void assertRefused(Member target, String why) {
    assertThatThrownBy(() -> move(target))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageContainingAll("FAILED_PRECONDITION", why);
  }

  @Test
  void aSingleNodeMovesAtOnce() {
    found("n1");
    for (int time = 0; time < 2; time++) {
      cluster.stop("n1");
      Member target = cluster.moveTo("n1");
      cluster.start("n1");
      deposit();

      assertThat(move(target)).isPositive();
    }
    assertThat(cluster.halts).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--move-to", "--members"})
  void aSingleNodeDoesNotMoveWithACopyOfItsRunningSelfUntilTheMarkIsDeleted(String option)
      throws IOException {
    found("n1");
    Path mark = cluster.directoryOf("n1").resolve("RUNNING");
    Path copied = Files.copy(mark, work.resolve("copied"));
    cluster.stop("n1");
    Files.move(copied, mark);
    if (option.equals("--move-to")) {
      cluster.moveTo("n1");
    } else {
      cluster.close();
      cluster = new NodeCluster(work, "n1");
    }

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> cluster.start("n1"))
          .rootCause()
          .hasMessageContainingAll("was not stopped cleanly", mark.toString());
      cluster.stop("n1");
    }

    Files.delete(mark);
    cluster.start("n1");
    deposit();
  }

  @Test
  void aSingleMoverWaitsForALeaderAlthoughAQuorumHasItsNewAddress() {
    found("n1", "n2", "n3");
    cluster.stopAll();
    Member before = cluster.members().get(1);
    Member target = cluster.moveTo("n2");
    cluster.forgetMoveOption("n2");
    cluster.editOptions(option -> option.replace(before.addresses(), target.addresses()));
    cluster.start("n3");
    awaitStatus("n3", status -> status.getMembersList().contains(target.toProto()));

    cluster.start("n2");
    awaitStatus("n2", status -> status.getWaits().contains("waits for a leader among n1, n3"));
    assertThat(cluster.status("n2").getMoving()).isTrue();

    cluster.start("n1");
    cluster.awaitReady();
    assertThat(move(target)).isPositive();
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aCopyFromTheTimeOfOneVoterWaitsForTheVotersOfItsOptions() {
    found("n1");
    cluster.close();
    cluster = new NodeCluster(work, "n1", "n2", "n3");

    cluster.start("n1");

    awaitStatus("n1", status -> status.getWaits().contains("waits for a leader among n2, n3"));
  }

  @Test
  void aCopyFromTheTimeOfOneVoterTakesNoPartInARenumbering() throws IOException {
    found("n1");
    cluster.close();
    Files.move(cluster.directoryOf("n1"), work.resolve("sole"));
    found("n1", "n2", "n3");
    cluster.close();
    cluster = new NodeCluster(work, "n1", "n2", "n3");
    Files.move(cluster.directoryOf("n1"), work.resolve("current"));
    Files.move(work.resolve("sole"), cluster.directoryOf("n1"));

    assertBothWait("n1", "n2");
  }

  @Test
  void aVoterThatHasLostItsAddressesDoesNotCountAsMoving() throws IOException {
    found("n1", "n2", "n3");
    cluster.stopAll();
    Files.delete(cluster.directoryOf("n3").resolve("addresses"));
    Member before = cluster.members().get(1);
    Member target = cluster.moveTo("n2");
    cluster.editOptions(option -> option.replace(before.addresses(), target.addresses()));

    assertBothWait("n3", "n2");
  }

  private void assertBothWait(String other, String mover) {
    for (String id : List.of(other, mover)) {
      cluster.start(id);
      awaitStatus(id, status -> status.getWaits().contains("waits for a leader among"));
    }
    await()
        .during(Duration.ofMillis(5 * BootstrapLimits.ROLL_CALL_MILLIS))
        .until(() -> cluster.status(other).getMoving() && cluster.status(mover).getMoving());
    assertThat(cluster.status(other).getRenumbering()).isFalse();
    assertThat(cluster.status(mover).getRenumbering()).isTrue();
  }

  @Test
  void oneOfTwoVotersMovesWhenTheOtherLooksForItThere() {
    found("n1", "n2");
    cluster.stopAll();
    Member before = cluster.members().get(1);
    Member target = cluster.moveTo("n2");
    cluster.editOptions(option -> option.replace(before.addresses(), target.addresses()));

    cluster.startAll();
    deposit();

    assertThat(move(target)).isPositive();
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aRenumberingIsRecordedAndOnlyAnOptionOverridesIt() {
    found("n1", "n2", "n3");
    renumber();
    cluster.members().forEach(member -> assertThat(move(member)).isPositive());
    List<Member> recorded = cluster.members();
    for (Member member : recorded) {
      awaitStatus(member.id(), status -> status.getMovesCount() == 3);
    }

    renumber("--override-moves");
    assertThat(cluster.status("n1").getMovesList())
        .extracting(move -> Member.of(move.getMember()))
        .isEqualTo(recorded);
    cluster.members().forEach(member -> assertThat(move(member)).isPositive());

    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aCopyOfARunningVoterElectsNoLeaderInARenumbering() throws IOException {
    found("n1", "n2", "n3");
    Path mark = cluster.directoryOf("n1").resolve("RUNNING");
    Path copied = Files.copy(mark, work.resolve("copied"));
    cluster.close();
    Files.move(copied, mark);
    cluster = new NodeCluster(work, "n1", "n2", "n3");

    assertBothWait("n1", "n2");
    assertThat(cluster.status("n1").getWaits()).contains("not stopped cleanly", mark.toString());

    cluster.start("n3");
    cluster.awaitReady();
    deposit();
    assertThat(cluster.halts).isEmpty();
  }

  private void renumber(String... options) {
    cluster.close();
    cluster = new NodeCluster(work, "n1", "n2", "n3");
    cluster.addOptions(options);
    cluster.startAll();
    cluster.awaitReady();
    deposit();
  }
}
