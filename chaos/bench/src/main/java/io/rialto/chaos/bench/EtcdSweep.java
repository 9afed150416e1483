package io.rialto.chaos.bench;

import io.rialto.chaos.bench.plan.EtcdBatching;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Short trials that find etcd's best batching for a load: the highest throughput in a closed loop,
 * the lowest median latency at a fixed rate.
 *
 * @param trials empty if there was only one candidate
 */
record EtcdSweep(EtcdBatching best, List<Trial> trials) {

  /** etcd's default for {@code --max-txn-ops}. */
  private static final int USUAL_PUTS = 128;

  /** etcd keeps at least 5,000 log entries in memory: larger ones would take gigabytes a node. */
  static final int PUTS_MAX = 1_024;

  record Trial(EtcdBatching batching, double putsPerSecond, long p50Micros, long failed) {}

  static EtcdSweep run(String leader, LoadPlan plan, ProgressScreen screen)
      throws IOException, InterruptedException {
    List<EtcdBatching> candidates = candidates(plan);
    if (candidates.size() == 1) {
      return new EtcdSweep(candidates.get(0), List.of());
    }
    screen.event("trying " + candidates.size() + " batch settings on etcd, after a warm-up");
    // A discarded trial warms both sides, or the first candidate would lose.
    trial(leader, plan, candidates.get(0), screen);
    List<Trial> trials = new ArrayList<>();
    for (EtcdBatching candidate : candidates) {
      trials.add(trial(leader, plan, candidate, screen));
    }
    return new EtcdSweep(best(trials, plan), trials);
  }

  /** None has more puts in flight than the plan allows commands. */
  static List<EtcdBatching> candidates(LoadPlan plan) {
    if (plan.isOpenLoop()) {
      return Stream.of(1, 4, 16)
          .map(perClient -> Math.min(perClient * plan.clients(), plan.inFlight()))
          .distinct()
          .map(
              requests ->
                  new EtcdBatching(Math.min(PUTS_MAX, plan.inFlight() / requests), requests))
          .toList();
    }
    List<EtcdBatching> candidates = new ArrayList<>();
    for (int puts : List.of(USUAL_PUTS, PUTS_MAX / 2, PUTS_MAX)) {
      int fewest = puts == USUAL_PUTS ? 4 : 2;
      for (int requests = fewest;
          requests <= 128 && puts * requests <= plan.inFlight();
          requests *= 2) {
        candidates.add(new EtcdBatching(puts, requests));
      }
    }
    int puts = Math.min(USUAL_PUTS, plan.inFlightPerClient());
    return candidates.isEmpty()
        ? List.of(new EtcdBatching(puts, plan.inFlight() / puts))
        : candidates;
  }

  /** A trial with failed puts has overloaded etcd and cannot win. */
  static EtcdBatching best(List<Trial> trials, LoadPlan plan) throws BenchException {
    Comparator<Trial> better =
        plan.isOpenLoop()
            ? Comparator.comparingLong(Trial::p50Micros).reversed()
            : Comparator.comparingDouble(Trial::putsPerSecond);
    return trials.stream()
        .filter(trial -> trial.failed() == 0 && trial.putsPerSecond() > 0)
        .max(better)
        .orElseThrow(() -> new BenchException("the run is void: etcd failed in every trial"))
        .batching();
  }

  private static Trial trial(
      String leader, LoadPlan plan, EtcdBatching batching, ProgressScreen screen)
      throws IOException, InterruptedException {
    ShortTrial trial = ShortTrial.of(EtcdTarget.all(leader, plan, batching), plan, screen);
    return new Trial(batching, trial.perSecond(), trial.p50Micros(), trial.failed());
  }
}
