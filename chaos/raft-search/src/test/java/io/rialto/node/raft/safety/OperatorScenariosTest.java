package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.AnnounceFloorReply;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.NodeFloor;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Directed tests of whole nodes. Each ends by checking the clients' history. */
@Tag("P1")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class OperatorScenariosTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** Longer than the longest election timeout. */
  private static final Duration ELECTIONS = Duration.ofSeconds(3);

  private Testbed testbed;
  private WholeCluster cluster;
  private Clients clients;
  private Operator operator;
  private Schedule schedule;

  private void found(int voters) throws IOException {
    testbed = new Testbed(0, true);
    cluster = new WholeCluster(testbed, voters, Duration.ofSeconds(1), 1024, 20_000);
    clients = new Clients(cluster, 0);
    operator = new Operator(cluster, clients.admin);
    schedule = new Schedule(cluster, operator, clients, new Random(0));
    awaitProcedures();
  }

  @AfterEach
  void stop() throws IOException {
    testbed.trace.lines().forEach(System.out::println);
    clients.close();
    testbed.close();
  }

  private void runUntil(String what, BooleanSupplier condition) {
    assertThat(schedule.runUntil(PATIENCE, condition)).as(what).isTrue();
  }

  private void awaitProcedures() {
    runUntil("the procedures end", () -> operator.pending().isEmpty());
  }

  private void check() throws IOException {
    schedule.endFaults();
    runUntil("all are ready", () -> cluster.members().stream().allMatch(WholeNode::isReady));
    clients.check();
  }

  private void requireOlderDirectoryFound(int times) {
    testbed.trace.await(
        "it finds that its directory is an older copy",
        () -> testbed.trace.reached().getOrDefault(RareState.OLDER_DIRECTORY_FOUND, 0) >= times);
  }

  /** The second return is to the directory below the mount point. */
  @Test
  void aNodeThatHasRunWithoutItsVolumeElectsNobodyFromAnOlderDirectory() throws IOException {
    found(3);
    WholeNode node = cluster.nodes.get(0);
    operator.switchVolume(node);
    awaitProcedures();

    for (int returns = 1; returns <= 2; returns++) {
      schedule.strandWithLaggingVoters(node, () -> operator.switchVolume(node));
      requireOlderDirectoryFound(returns);
      awaitProcedures();
    }
    check();
  }

  @Test
  void theOlderDirectoryOfOneOfTwoIsFoundOnceAThirdHasJoined() throws IOException {
    found(2);
    WholeNode node = cluster.nodes.get(0);
    operator.switchVolume(node);
    awaitProcedures();
    operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    awaitProcedures();

    schedule.strandWithLaggingVoters(node, () -> operator.switchVolume(node));

    requireOlderDirectoryFound(1);
    awaitProcedures();
    check();
  }

  @Test
  void aRebuildThatLosesItsNewLogTakesANewFloor() throws IOException {
    found(3);
    WholeNode node = cluster.nodes.get(0);
    operator.expectRepair(node);
    node.damage("the loss of its term", () -> StoredReplica.writeTermWithoutVote(node.group(), 0));
    testbed.network.watch((id, request) -> id.equals(node.id) ? null : request);
    runUntil(
        "it has a new log",
        () -> node.isRebuilding() && node.durable().term() > 0 && node.isOpen());
    node.damage("the loss of its log", node.disk::loseLog);
    assertThat(node.disk.directory().resolve("REBUILDING"))
        .content()
        .doesNotContain("barrier-replaced");

    testbed.network.watch(schedule.ambush);
    awaitProcedures();

    assertThat(node.disk.find("kept-[0-9]+")).as("what a replaced barrier keeps").hasSize(1);
    check();
  }

  @Test
  void aSegmentThatRotsBeforeItsReplayIsRepaired() throws IOException {
    found(3);
    WholeNode node = cluster.nodes.get(0);
    String closed = "raft/[^/]+/current/log_[0-9]+-[0-9]+";
    runUntil("Ratis cannot cache them all", () -> node.disk.find(closed).size() > 8);
    node.kill();
    testbed.network.split(Set.of(node.id));
    node.start(node.options());
    testbed.trace.await("it has verified its log", () -> node.raft().isPresent());
    operator.expectRepair(node);
    node.disk.find(closed).forEach(file -> node.disk.rot(file, new Random(0)));

    testbed.network.heal();

    testbed.trace.await("it restarts for a repair", node::wantsRestart);
    awaitProcedures();
    check();
  }

  /** The leader has fsynced the start of the removal, or it has not. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneOfTwoStaysUntilItsRemovalIsCommitted(boolean stalls) throws IOException {
    found(2);
    runUntil("one leads", () -> cluster.leader().isPresent());
    WholeNode leader = cluster.leader().orElseThrow();
    WholeNode leaving = cluster.nodes.get(1 - cluster.nodes.indexOf(leader));
    if (stalls) {
      leader.disk.stall("force log_");
    } else {
      testbed.network.watch(
          (id, request) -> {
            if (request instanceof AppendEntriesRequestProto append
                && append.getEntriesList().stream()
                    .anyMatch(LogEntryProto::hasConfigurationEntry)) {
              testbed.network.split(Set.of(id));
            }
            return request;
          });
    }
    clients.admin.removeMember(leader.endpoint(), leaving.id, true);
    testbed.trace.awaitAtMost(ELECTIONS, () -> leaving.knownVoters().size() == 1);
    leader.cutPower();

    assertThat(testbed.trace.awaitAtMost(ELECTIONS, leaving::hasHalted)).isFalse();

    leaving.kill();
    testbed.network.watch(schedule.ambush);
    operator.remove(leaving);
    runUntil("it is removed, and exits", () -> !cluster.nodes.contains(leaving));
    check();
  }

  @Test
  void aNewcomerWhosePromotionIsLostWithItsLeaderJoinsAgain() throws IOException {
    found(3);
    WholeNode newcomer = operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    testbed.network.watch(
        (id, request) -> id.equals(newcomer.id) || !namesFourVoters(request) ? request : null);
    runUntil("only the newcomer has its promotion", () -> newcomer.knownVoters().size() == 4);
    testbed.network.split(Set.of(newcomer.id));
    cluster.leader().ifPresent(WholeNode::cutPower);
    long lostTerm = newcomer.durable().last().getTerm();
    testbed.trace.await(
        "a later leader is ready",
        () ->
            cluster
                .leader()
                .filter(next -> next.isReady() && next.durable().last().getTerm() > lostTerm)
                .isPresent());

    testbed.network.watch((id, request) -> id.equals(newcomer.id) ? null : request);
    testbed.network.heal();

    assertThat(testbed.trace.awaitAtMost(ELECTIONS, newcomer::hasHalted)).isFalse();
    testbed.network.watch(schedule.ambush);
    awaitProcedures();
    check();
  }

  private static boolean namesFourVoters(Object request) {
    return request instanceof AppendEntriesRequestProto append
        && append.getEntriesList().stream()
            .anyMatch(entry -> entry.getConfigurationEntry().getPeersCount() == 4);
  }

  @Test
  void oneOfTwoIsRebuiltBesideAFormerVoterThatMissedTheEndOfItsRemoval() throws IOException {
    found(1);
    WholeNode former = cluster.nodes.get(0);
    WholeNode node = operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    awaitProcedures();
    testbed.network.watch(
        (id, request) -> id.equals(former.id) && completesAChange(request) ? null : request);
    operator.remove(former);
    awaitVoters(node, 1);
    operator.putToSleep(former);
    awaitVoters(operator.join(cluster.newAddress(), WholeNode.Role.JOINED), 2);

    operator.expectRepair(node);
    node.damage("the loss of its log", node.disk::loseLog);

    operator.putToSleep(node);
    operator.wake(former);
    runUntil(
        "it still lists the two",
        () ->
            clients
                .status(former, 0)
                .filter(status -> status.hasLogTail() && status.getMembersCount() == 2)
                .isPresent());
    operator.wake(node);

    awaitProcedures();
    check();
  }

  /** Until this node has applied the end of the change. */
  private void awaitVoters(WholeNode node, int count) {
    awaitProcedures();
    runUntil(
        node + " has " + count + " voters",
        () ->
            clients
                .status(node, 0)
                .filter(status -> status.getMembersCount() == count)
                .map(NodeStatus::getLogTail)
                .filter(
                    tail ->
                        tail.getComplete()
                            && tail.getVotersCount() == count
                            && tail.getOldVotersCount() == 0)
                .isPresent());
  }

  private static boolean completesAChange(Object request) {
    return request instanceof AppendEntriesRequestProto append
        && append.getEntriesList().stream()
            .anyMatch(
                entry ->
                    entry.getConfigurationEntry().getPeersCount() == 1
                        && entry.getConfigurationEntry().getOldPeersCount() == 0);
  }

  @Test
  void aVoterWithoutItsVolumeExitsAlthoughItAsksAnOutdatedMember() throws IOException {
    found(3);
    WholeNode outdated = cluster.nodes.get(0);
    operator.putToSleep(outdated);
    WholeNode voter = operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    awaitProcedures();
    operator.putToSleep(voter);
    WholeNode stray = cluster.stray(voter.name, voter.address, voter.role);
    stray.expectHalts(Set.of(ExitCode.IDENTITY), true);
    schedule.strandWithOutdatedNodes(stray);
    testbed.trace.await("n1 serves", () -> outdated.raft().isPresent());
    testbed.trace.await(
        "it is offered an id",
        () -> {
          if (stray.hasHalted()) {
            stray.kill();
            stray.start(cluster.commandLine(stray));
          }
          return stray.isOpen();
        });
    assertThat(JoinRecord.in(stray.disk.directory()).orElseThrow().self().id()).isEqualTo(voter.id);

    // The second start finds an identity in the directory.
    for (int start = 0; start < 2; start++) {
      stray.cutPower();
      stray.start(cluster.commandLine(stray));
      runUntil("it exits or takes part", () -> stray.hasHalted() || stray.raft().isPresent());
      assertThat(stray.exitedWith(Set.of(ExitCode.IDENTITY))).isTrue();
    }
    check();
  }

  /** A floor that no entry reaches would keep its node from ever starting. */
  @Test
  void aLeaderStoresNoFloorOfAnotherTermOrBeyondItsLog() throws IOException {
    found(1);
    runUntil("it leads", () -> cluster.leader().filter(WholeNode::isReady).isPresent());
    WholeNode leader = cluster.leader().orElseThrow();
    long term = leader.raft().orElseThrow().machine().leadership().term();
    NodeFloor floor = NodeFloor.newBuilder().setNodeId("n9").setTerm(term).build();
    ManagedChannel channel = Transport.plainText().to(leader.endpoint()).build();
    try {
      var calls = MembershipGrpc.newBlockingStub(channel);
      for (NodeFloor.Builder wrong :
          List.of(floor.toBuilder().setTerm(term + 1), floor.toBuilder().setLogIndex(1L << 40))) {
        assertThatThrownBy(() -> calls.announceFloor(wrong.build()))
            .hasMessageContaining("FAILED_PRECONDITION");
      }
      assertThat(calls.announceFloor(floor)).isEqualTo(AnnounceFloorReply.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
    check();
  }
}
