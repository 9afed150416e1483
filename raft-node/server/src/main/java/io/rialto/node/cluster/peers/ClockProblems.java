package io.rialto.node.cluster.peers;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.health.Problem;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.ClockVerdict;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.Stamps;
import io.rialto.node.sequencer.TimeRewind;
import java.util.Optional;

/** Compares this node's clock with its peers' clocks and with log time. Any thread; never waits. */
public record ClockProblems(
    ReplicatedMachine machine,
    Sequencer sequencer,
    Stamps stamps,
    ClockWatch peers,
    NodeClock clock) {

  /** Looks twice, because a pause between reading two clocks looks like skew. */
  public Optional<Problem> current() {
    try {
      return look().flatMap(first -> look());
    } catch (NotOpenException startingOrStopping) {
      return Optional.empty();
    }
  }

  private Optional<Problem> look() {
    long logTimeMillis = machine.standing().applied().logTimeMillis();
    long nowMillis = clock.millis();
    ClockVerdict verdict = peers.verdict(nowMillis);
    if (verdict == ClockVerdict.OUTSIDE) {
      return skew(
          "its clock is more than "
              + ClockLimits.CLOCK_SKEW_MILLIS_MAX
              + " ms from a majority's: fix NTP on its host");
    }
    if (verdict == ClockVerdict.UNKNOWN) {
      return Optional.empty();
    }
    // Only a single node leads on like this: peers would make it step down.
    if (sequencer.leading()
        && nowMillis - stamps.millis() > ClockLimits.LOG_TIME_AHEAD_MILLIS_MAX) {
      return skew(
          "its clock has jumped ahead since its election: if the clock is right, restart it");
    }
    return TimeRewind.diagnosis(logTimeMillis, nowMillis)
        .map(detail -> new Problem(Problem.Cause.LOG_TIME_AHEAD, detail));
  }

  private static Optional<Problem> skew(String detail) {
    return Optional.of(new Problem(Problem.Cause.CLOCK_SKEW, detail));
  }
}
