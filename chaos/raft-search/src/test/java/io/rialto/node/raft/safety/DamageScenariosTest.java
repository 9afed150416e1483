package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.files.DurableFiles;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.store.Directories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One node loses the tail of its log, and no other voter says where its own log ends. */
@Tag("full")
class DamageScenariosTest extends Scenario {

  @ParameterizedTest
  @EnumSource(Host.Damage.class)
  void itElectsNobodyWhoMightLackWhatItAcknowledgedUntilALaterLeaderHasWrittenToIt(
      Host.Damage damage) {
    replicate(leader, 0, 20);
    node.damage(damage);
    peers.start();
    node.cutPower();
    peers.start();

    assertThat(votesFor("n3", 2, leader.at(19))).isFalse();
    trace.await(
        "it names the silent voters",
        () -> node.raft().storage().voteFloor().waits("n1").orElseThrow().contains("n2 and n3"));
    ScriptedLeader successor = leader.successor(3, 20);
    assertThat(votesFor("n2", 4, successor.at(21))).isTrue();

    peers.bringUpToDate(successor.successor(4, 21));
    trace.await("its log is complete", () -> !node.hasIncompleteLog());
    assertThat(node.disk.directory().resolve("LOG_INCOMPLETE")).doesNotExist();
    assertReached(RareState.START_WITH_INCOMPLETE_LOG);
  }

  @Test
  void itAlsoWaitsForTheVotersOfAMembershipChangeThatItHasLost() {
    ScriptedLeader successor = leader.successor(2, 5).configure(3, 4).writeUpTo(8);
    replicate(successor, 0, 8);
    node.cutPower();
    node.damage(
        "the loss of the last segments",
        () -> {
          for (LogSegment segment : LogSegment.in(node.group().resolve("current"))) {
            if (segment.open() || segment.end() >= 7) {
              DurableFiles.delete(segment.file());
            }
          }
        });

    peers.start();

    assertThat(voters()).isEqualTo(3);
    trace.await(
        "it waits for n4 too",
        () -> node.raft().storage().voteFloor().waits("n1").orElseThrow().contains("n3 and n4"));

    peers.bringUpToDate(successor.successor(3, 8).configure(4));
    node.kill();
    peers.start();
    assertThat(node.group().resolve("tmp")).isDirectoryNotContaining("glob:**/change-*");
  }

  @Test
  void itDoesNotElectItself() {
    replicate(leader, 0, 5);
    node.damage(Host.Damage.FLIPPED_BIT);
    peers.start();

    peers.succeeds(peers.send(leader.transferLeadership(4)));

    assertThat(node.server().getInfo().isFollower()).isTrue();
  }

  /** The record of the log's end may lag after a power cut. */
  @ParameterizedTest
  @EnumSource(names = {"FLIPPED_BIT", "MISSING_SEGMENT"})
  void damageIsNoticedAfterAPowerCutToo(Host.Damage damage) {
    replicate(leader, 0, 5);
    ScriptedLeader successor = leader.successor(2, 5).writeUpTo(7);
    replicate(successor, 6, 6);
    replicate(successor, 7, 7);
    node.cutPower();

    node.damage(damage);
    peers.start();

    assertThat(node.hasIncompleteLog()).isTrue();
  }

  @Test
  void aPowerCutAfterATruncationIsNoDamage() {
    replicate(leader, 0, 5);
    stalledAt("write log_", () -> peers.send(leader.successor(2, 1).append(2, 2)));

    node.cutPower();
    peers.start();

    assertThat(node.durable().last()).isEqualTo(leader.at(1));
    assertThat(node.hasIncompleteLog()).isFalse();
  }

  @Test
  void aDamagedRecordOfTheLogsEndCountsAsDamage() {
    replicate(leader, 0, 5);
    node.damage(
        "a garbled record",
        () -> DurableFiles.write(node.group().resolve("tmp/log-end"), "garbled bytes"));

    peers.start();

    assertThat(node.hasIncompleteLog()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sm", "current/raft-meta.conf"})
  void aNodeThatHasLostItsSnapshotOrItsMembersDoesNotStart(String lost) {
    install(leader, 5);
    replicate(leader, 6, 7);
    node.damage(
        "the loss of " + lost,
        () -> {
          Directories.deleteFully(node.group().resolve(lost));
          DurableFiles.sync(node.group().resolve(lost).getParent());
        });
    node.expectHalt(ExitCode.LOG_DAMAGED);

    peers.start();

    assertThat(node.hasHalted()).isTrue();
  }

  @Test
  void anEmptyFileOfMembersCountsAsDamageOfTheLog() {
    install(leader, 5);
    replicate(leader, 6, 7);
    node.damage(
        "an empty raft-meta.conf",
        () -> DurableFiles.write(node.group().resolve("current/raft-meta.conf"), ""));
    node.expectHalt(ExitCode.LOG_DAMAGED);

    peers.start();

    assertThat(node.hasHalted()).isTrue();
  }
}
