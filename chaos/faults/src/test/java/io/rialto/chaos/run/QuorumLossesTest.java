package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.fault.FaultKind;
import io.rialto.chaos.report.Availability.QuorumLoss;
import io.rialto.chaos.report.Availability.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuorumLossesTest {

  @Test
  void aTornLogAndAPartitionTakeTheQuorumUntilTheFloorDrops() {
    assertThat(tornLogAndPartition().losses())
        .containsExactly(loss(12, 25, "n1 torn-log", "n3 minority-cut"));
  }

  @Test
  void aNodeWithAFloorStillFollowsALeader() {
    assertThat(tornLogAndPartition().state("n2", State.LEADER, 0, 40).losses())
        .containsExactly(loss(12, 18, "n1 torn-log", "n3 minority-cut"));
  }

  private static ScriptedRun tornLogAndPartition() {
    return new ScriptedRun(3)
        .fault(FaultKind.TORN_LOG, 10, 10, 15, 30, "n1")
        .state("n1", State.DOWN, 10, 15)
        .state("n1", State.STARTING, 15, 18)
        .state("n1", State.VOTE_FLOOR, 18, 29)
        .fault(FaultKind.MINORITY_CUT, 11, 12, 25, 30, "n3");
  }

  @Test
  void floorsExcuseNothingWhileAllVotersReachEachOther() {
    ScriptedRun run = new ScriptedRun(3).fault(FaultKind.POWER_CUT, 10, 50, "n1", "n2", "n3");
    for (String node : List.of("n1", "n2", "n3")) {
      run.state(node, State.DOWN, 10, 15).state(node, State.VOTE_FLOOR, 15, 50);
    }

    assertThat(run.losses())
        .containsExactly(loss(10, 15, "n1 power-cut", "n2 power-cut", "n3 power-cut"));
  }

  @Test
  void aMinorityMayFailAndOneMoreMayNot() {
    assertThat(new ScriptedRun(3).kill(10, 20, "n1").losses()).isEmpty();
    assertThat(new ScriptedRun(4).kill(10, 20, "n1", "n2").losses()).hasSize(1);
    assertThat(new ScriptedRun(5).kill(10, 20, "n1", "n2").losses()).isEmpty();
    assertThat(new ScriptedRun(7).kill(10, 20, "n1", "n2", "n3").losses()).isEmpty();
    assertThat(
            new ScriptedRun(5)
                .kill(10, 20, "n1", "n2")
                .fault(FaultKind.LONG_PAUSE, 15, 30, "n5")
                .state("n5", State.PAUSED, 15, 30)
                .losses())
        .containsExactly(loss(15, 20, "n1 kill", "n2 kill", "n5 long-pause"));
  }

  @Test
  void twoFaultsOnOneNodeCostOneVote() {
    assertThat(
            new ScriptedRun(3)
                .kill(10, 20, "n1")
                .fault(FaultKind.ONE_WAY_CUT, 5, 25, "n1")
                .losses())
        .isEmpty();
  }

  @Test
  void aBridgeTakesTheQuorumOnlyWhenTheBridgingNodeFails() {
    assertThat(new ScriptedRun(3).fault(FaultKind.BRIDGE, 5, 25, "n2").kill(10, 20, "n1").losses())
        .isEmpty();
    assertThat(new ScriptedRun(3).fault(FaultKind.BRIDGE, 5, 25, "n2").kill(10, 20, "n2").losses())
        .singleElement()
        .matches(loss -> loss.fromMillis() == 10_000 && loss.toMillis() == 20_000);
  }

  @Test
  void aDiskThatTakesNoWritesCostsAVoteAndASlowOneDoesNot() {
    for (FaultKind kind : List.of(FaultKind.HUNG_DISK, FaultKind.FULL_DISK)) {
      assertThat(new ScriptedRun(3).kill(0, 50, "n1").fault(kind, 8, 10, 20, 40, "n2").losses())
          .containsExactly(loss(10, 20, "n1 kill", "n2 " + kind.word()));
    }
    assertThat(
            new ScriptedRun(3).kill(0, 50, "n1").fault(FaultKind.SLOW_DISK, 10, 20, "n2").losses())
        .isEmpty();
  }

  @Test
  void nodesWithoutTheirDisksDoNotVote() {
    ScriptedRun run = new ScriptedRun(3).fault(FaultKind.DISKS_LOST, 10, 50, 60, 70, "n1", "n2");
    for (String node : List.of("n1", "n2")) {
      run.state(node, State.DOWN, 10, 12).state(node, State.EMPTY, 12, 60);
      run.state(node, State.STARTING, 60, 64);
    }

    assertThat(run.losses()).containsExactly(loss(10, 64, "n1 disks-lost", "n2 disks-lost"));
  }

  @Test
  void onlyThoseWhoVoteAtTheTimeCount() {
    assertThat(new ScriptedRun(3).kill(10, 20, "n1", "n4").losses()).isEmpty();
    assertThat(new ScriptedRun(3).kill(10, 30, "n1", "n2").voters(20, 5).losses())
        .containsExactly(loss(10, 20, "n1 kill", "n2 kill"));
  }

  @Test
  void aNodeThatIsSilentOrHasCrashedOrIsDownWithoutAFaultExcusesNothing() {
    for (State state : List.of(State.UNKNOWN, State.CRASHED)) {
      assertThat(
              new ScriptedRun(3)
                  .kill(10, 20, "n1")
                  .fault(FaultKind.KILL, 10, 20, "n2")
                  .state("n2", state, 10, 20)
                  .losses())
          .isEmpty();
    }
    assertThat(new ScriptedRun(3).kill(10, 20, "n1").state("n2", State.DOWN, 10, 20).losses())
        .isEmpty();
  }

  @Test
  void aStartThatHangsIsExcusedOnlyForAWhile() {
    assertThat(
            new ScriptedRun(3)
                .kill(0, 100, "n1")
                .fault(FaultKind.KILL, 10, 100, "n2")
                .state("n2", State.STARTING, 10, 100)
                .losses())
        .containsExactly(loss(10, 40, "n1 kill", "n2 kill"));
  }

  @Test
  void aLossMayLastToTheEnd() {
    assertThat(new ScriptedRun(3).kill(90, 120, "n1", "n2").losses())
        .containsExactly(loss(90, 100, "n1 kill", "n2 kill"));
  }

  private static QuorumLoss loss(long from, long to, String... causes) {
    return new QuorumLoss(from * 1000, to * 1000, List.of(causes));
  }
}
