package io.rialto.node.raft.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.ClockReading;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three detectors that read each other every two seconds, as nodes do. */
class SlownessDetectorTest {
  private static final Sample WELL = sample(1, 0, 200);
  private static final Sample SLOW_DISK = sample(200, 0, 200);
  private static final Sample STARVED = sample(90, 75, 50);
  private static final Sample HUNG = new Sample(0, 0, true, 0, 10, 0, 0);
  private static final Sample IDLE = new Sample(0, 0, false, 0, 10, 0, 0);

  private final List<SlownessDetector> nodes =
      Stream.generate(SlownessDetector::new).limit(3).toList();
  private List<ClockReading> readings = List.of();
  private int second;

  @Test
  void aSlowDiskIsReportedAfterEightSecondsAndUntilItRecovers() {
    warmUp();
    assertThat(run(7, SLOW_DISK, WELL, WELL)).isEmpty();
    assertThat(run(1, SLOW_DISK, WELL, WELL)).containsExactly("0 slow-disk");
    assertThat(nodes.get(0).problem().orElseThrow().detail())
        .isEqualTo("a log fsync takes 200 ms, against 1.0 ms on its peers");
    run(20, sample(15, 0, 200), WELL, WELL);
    assertThat(nodes.get(0).problem()).as("just below the threshold").isPresent();
    run(6, WELL, WELL, WELL);
    assertThat(nodes.get(0).problem()).isEmpty();
  }

  @Test
  void anIdleClusterFindsASlowDiskToo() {
    for (int i = 0; i < 6; i++) {
      run(1, SLOW_DISK, WELL, WELL);
      run(1, IDLE, IDLE, IDLE);
    }
    assertThat(nodes.get(0).problem()).isPresent();
  }

  @Test
  void aHungDiskNeedsNoComparison() {
    assertThat(run(4, HUNG, HUNG, WELL)).isEmpty();
    assertThat(run(1, HUNG, HUNG, WELL)).containsOnly("0 slow-disk", "1 slow-disk");
  }

  @Test
  void aStarvedNodeBlamesItsCpuAndNotItsDisk() {
    warmUp();
    assertThat(run(8, STARVED, sample(1, 0, 20), sample(1, 0, 20))).containsExactly("0 slow-cpu");
  }

  @Test
  void nodesThatSlowDownAndRecoverTogetherReportNothing() {
    warmUp();
    for (Sample slow : List.of(SLOW_DISK, STARVED)) {
      assertThat(run(2, slow, WELL, WELL)).isEmpty();
      assertThat(run(60, slow, slow, slow)).isEmpty();
      assertThat(run(2, slow, WELL, WELL)).isEmpty();
      assertThat(run(60, WELL, WELL, WELL)).isEmpty();
    }
  }

  @Test
  void oneFastPeerIsNoQuorumAndASmallDelayIsNoProblem() {
    assertThat(run(60, SLOW_DISK, SLOW_DISK, WELL)).isEmpty();
    assertThat(run(60, sample(19, 0, 200), WELL, WELL)).isEmpty();
  }

  @Test
  void anOverloadedLeaderWithAsMuchCpuAsItsPeersIsNotSlow() {
    warmUp();
    assertThat(run(60, sample(30, 60, 200), sample(1, 0, 80), sample(1, 0, 80))).isEmpty();
  }

  @Test
  void ifAllLoseTheirCpuAndOnlyLeadersFeelItTheSuccessorStays() {
    warmUp();
    Sample following = sample(1, 0, 20);
    assertThat(run(12, STARVED, following, following)).containsExactly("0 slow-cpu");
    assertThat(run(600, following, STARVED, following)).doesNotContain("1 slow-cpu", "1 slow-disk");
  }

  @Test
  void warmingUpAndOneLongPauseAreNoProblem() {
    assertThat(run(25, STARVED, WELL, WELL)).isEmpty();
    warmUp();
    assertThat(run(1, sample(60_000, 60_000, 0), WELL, WELL)).isEmpty();
    warmUp();
  }

  @Test
  void silentPeersAndOlderReleasesAreNotTakenForFast() {
    warmUp();
    ClockReading fast = readings.get(1);
    for (List<ClockReading> peers :
        List.of(List.of(fast), List.of(fast, ClockReading.getDefaultInstance()))) {
      for (int i = 0; i < 20; i++) {
        nodes.get(0).add(SLOW_DISK, peers, 2);
        assertThat(nodes.get(0).problem()).isEmpty();
      }
    }
  }

  @Test
  void aFollowerThatFallsFurtherBehindIsSlowAndOneThatCatchesUpIsNot() {
    for (long i = 1; i <= 40; i++) {
      long commit = 10_000 + 100 * i;
      ClockReading peer = ClockReading.newBuilder().setAppliedLogIndex(commit).build();
      nodes.get(0).add(new Sample(1, 1, false, 0, 900, commit, 50 * i), List.of(peer, peer), 2);
      nodes.get(1).add(new Sample(1, 1, false, 0, 900, commit, 150 * i), List.of(peer, peer), 2);
    }
    assertThat(nodes.get(0).problem().orElseThrow().detail()).endsWith("12000 behind");
    assertThat(nodes.get(1).problem()).isEmpty();
  }

  private void warmUp() {
    assertThat(run(SlownessDetector.SLOW_WARM_UP_SECONDS, WELL, WELL, WELL)).isEmpty();
  }

  /** Returns every node and cause that was reported meanwhile. */
  private Set<String> run(int seconds, Sample... samples) {
    Set<String> reported = new HashSet<>();
    for (int end = second + seconds; second < end; second++) {
      if (second % 2 == 0) {
        readings = nodes.stream().map(SlownessDetectorTest::reading).toList();
      }
      for (int i = 0; i < nodes.size(); i++) {
        String name = i + " ";
        nodes
            .get(i)
            .add(samples[i], List.of(readings.get((i + 1) % 3), readings.get((i + 2) % 3)), 2);
        nodes.get(i).problem().ifPresent(problem -> reported.add(name + problem.cause().label()));
      }
    }
    return reported;
  }

  private static ClockReading reading(SlownessDetector node) {
    ClockReading.Builder reading = ClockReading.newBuilder();
    node.speed().ifPresent(reading.getFitnessBuilder()::setSpeed);
    return reading.build();
  }

  private static Sample sample(long fsyncMillis, long cpuWaitMillis, long millicores) {
    return new Sample(1, fsyncMillis * 1_000, false, cpuWaitMillis * 1_000, millicores, 0, 0);
  }
}
