package io.rialto.node.raft.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.Fitness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HandOverTest {
  /** As an older release answers, too. */
  private static final ClockReading FIT = ClockReading.newBuilder().setAppliedLogIndex(100).build();

  private static final ClockReading BEHIND = FIT.toBuilder().setAppliedLogIndex(99).build();
  private static final ClockReading SICK =
      FIT.toBuilder().setFitness(Fitness.newBuilder().setUnfitToLead(true)).build();

  private final List<String> voters = new ArrayList<>(List.of("n2", "n3"));
  private final List<String> asked = new ArrayList<>();
  private final Peers peers = new Peers(() -> voters);
  private CompletableFuture<Void> outcome =
      CompletableFuture.failedFuture(new IllegalStateException("timed out"));
  private long second;
  private final HandOver handOver =
      new HandOver(
          peers,
          id -> {
            asked.add(id + " at " + second);
            return outcome;
          });

  @Test
  void aSickLeaderStaysUntilAPeerIsHealthyAndCaughtUp() {
    sickFor(10, Map.of());
    sickFor(10, Map.of("n2", SICK, "n3", BEHIND));
    sickFor(1, Map.of("n2", SICK, "n3", FIT));
    assertThat(asked).containsExactly("n3 at 20");
  }

  @Test
  void aReadingFromBeforeTheProblemDoesNotCount() {
    peers.read("n2", FIT, -1);
    sickFor(2, Map.of());
    assertThat(asked).isEmpty();
  }

  @Test
  void aSingleVoterAsksNobody() {
    voters.clear();
    sickFor(10, Map.of("removed", FIT));
    handOver.toAnyPeer("stalled", 0);
    assertThat(asked).isEmpty();
  }

  @Test
  void attemptsAlternateAndBackOffUntilTheNodeHasRecovered() {
    sickFor(140, Map.of("n2", FIT, "n3", FIT));
    handOver.healthy();
    sickFor(1, Map.of("n2", FIT));
    assertThat(asked)
        .containsExactly(
            "n2 at 0", "n3 at 5", "n2 at 15", "n3 at 35", "n2 at 75", "n3 at 135", "n2 at 140");
  }

  @Test
  void aStalledLeaderAsksOneAtATimeTheFitFirstAndTheSilentLast() {
    voters.add("n4");
    peers.read("n3", SICK, 0);
    peers.read("n4", FIT, 0);
    outcome = new CompletableFuture<>();
    handOver.toAnyPeer("stalled", 0);
    handOver.toAnyPeer("stalled", 0);
    assertThat(asked).hasSize(1);

    outcome.completeExceptionally(new IllegalStateException("timed out"));
    handOver.toAnyPeer("stalled", 0);
    handOver.toAnyPeer("stalled", 0);
    assertThat(asked).containsExactly("n4 at 0", "n3 at 0", "n2 at 0");
  }

  private void sickFor(int seconds, Map<String, ClockReading> readings) {
    for (long end = second + seconds; second < end; second++) {
      long nowNanos = TimeUnit.SECONDS.toNanos(second);
      peers.appliedHere(100);
      readings.forEach((id, reading) -> peers.read(id, reading, nowNanos));
      handOver.toFitPeer("damaged", nowNanos);
    }
  }
}
