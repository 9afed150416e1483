package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.fault.FaultKind;
import io.rialto.chaos.report.Availability.LongOutage;
import io.rialto.chaos.report.Availability.State;
import org.junit.jupiter.api.Test;

class OutageCausesTest {

  private final ScriptedRun run = new ScriptedRun(3);

  @Test
  void anOutageWithoutAQuorumIsExpectedAndSoIsTheElectionAfterIt() {
    assertThat(run.kill(10, 20, "n2", "n3").outage(10, 24))
        .isEqualTo(
            new LongOutage(
                10_000,
                24_000,
                true,
                0,
                "no quorum for 10.0 s (n2 kill, n3 kill), then an election"));
  }

  @Test
  void anOutageThatOutlastsTheElectionOrPrecedesItsCauseIsSuspicious() {
    run.kill(10, 20, "n2", "n3");

    assertThat(run.outage(10, 28).expected()).isFalse();
    assertThat(run.outage(10, 28).explanation()).endsWith("leave 3.0 s unexplained");
    assertThat(run.outage(6, 21).expected()).isFalse();
    assertThat(run.outage(6, 21).unexplainedMillis()).isEqualTo(4_000);
  }

  @Test
  void theTimeBetweenTwoLossesIsNotExcused() {
    assertThat(run.kill(10, 20, "n2", "n3").kill(30, 40, "n1", "n2").outage(10, 41))
        .extracting(LongOutage::expected, LongOutage::unexplainedMillis)
        .containsExactly(false, 5_000L);
  }

  @Test
  void aSecondOutageAfterTheServiceWasBackHasNoShareInTheElection() {
    assertThat(run.kill(10, 20, "n2", "n3").outage(22, 25).expected()).isFalse();
  }

  @Test
  void aKilledLeaderExplainsAnElectionAndNoMore() {
    run.state("n1", State.LEADER, 0, 10).kill(10, 30, "n1");

    assertThat(run.outage(10, 13).explanation())
        .isEqualTo("leader lost (n1 kill), then an election");
    assertThat(run.outage(10, 13).expected()).isTrue();
    assertThat(run.outage(10, 20).expected()).isFalse();
    assertThat(run.outage(20, 23).expected()).isFalse();
  }

  @Test
  void aFaultOnAFollowerExplainsNothingEvenIfItLedBefore() {
    run.state("n1", State.LEADER, 0, 7).kill(10, 30, "n1");
    run.fault(FaultKind.MINORITY_CUT, 10, 30, "n1");

    assertThat(run.outage(10, 13))
        .isEqualTo(
            new LongOutage(
                10_000,
                13_000,
                false,
                3_000,
                "a quorum was possible, and no fault took the leader; active: kill, minority-cut"));
    assertThat(run.outage(50, 53).explanation()).endsWith("no fault was active");
  }

  @Test
  void aPartitionedLeaderExplainsAnElectionAndLateMessagesDoNot() {
    run.state("n1", State.LEADER, 0, 60);
    run.fault(FaultKind.DELAY, 10, 20, "n1").fault(FaultKind.LEADER_ALONE, 50, 70, "n1");

    assertThat(run.outage(10, 13).expected()).isFalse();
    assertThat(run.outage(50, 53).expected()).isTrue();
  }

  @Test
  void aLeadersHungDiskMustFirstBeDetected() {
    run.state("n1", State.LEADER, 0, 16).fault(FaultKind.HUNG_DISK, 10, 40, "n1");

    assertThat(run.outage(10, 18).expected()).isTrue();
    assertThat(run.outage(10, 22).expected()).isFalse();
  }

  @Test
  void theTimeInWhichAFaultWaitedForALeaderToHitIsNotExcused() {
    run.state("n1", State.LEADER, 19, 21).fault(FaultKind.LEADER_ALONE, 10, 20, 30, 31, "n1");

    assertThat(run.outage(10, 22).unexplainedMillis()).isEqualTo(10_000);
  }
}
