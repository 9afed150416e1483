package io.rialto.node.raft.fitness;

import io.rialto.node.health.Problem;
import io.rialto.node.health.Problem.Cause;
import io.rialto.node.raft.RaftLimits;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.Fitness;
import io.rialto.proto.cluster.Speed;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Decides whether this node is persistently much slower than a quorum of its peers.
 *
 * <p>It compares its own good seconds with their bad ones. When all nodes slow down together, the
 * peers' figures therefore rise before its own, and fall after them.
 *
 * <p>An overloaded leader waits for a CPU while its followers do not, and so would its successor.
 * Waiting therefore counts only against peers that have shown that they can get twice as much CPU.
 *
 * <p>It reports a problem in these cases:
 *
 * <ul>
 *   <li>{@code slow-disk}: in 8 of the last 10 seconds, fsyncs took at least 20 ms, five times as
 *       long as the peers', and five times as long as the node's own wait for a CPU.
 *   <li>{@code slow-disk}: a log write has hung for 5 s, whatever the peers do.
 *   <li>{@code slow-cpu}: in 8 of the last 10 seconds, the CPU wait was at least 20 ms and five
 *       times the peers'.
 *   <li>{@code slow-cpu}: the node applies entries over 10 s after their commit and falls further
 *       behind, while the peers keep up.
 * </ul>
 *
 * <p>A problem with fsyncs or CPU waits ends when their median falls below half the threshold. CPU
 * is not judged in a node's first 30 s, while the JIT compilers compete for it.
 *
 * <p>Called by one thread.
 */
final class SlownessDetector {
  /**
   * A node's CPU is not judged for this long after its start, while the JIT compilers compete for
   * it.
   */
  static final int SLOW_WARM_UP_SECONDS = 30;

  /** A disk that completes no pending log write for this long hangs. */
  private static final int DISK_HUNG_SECONDS = 5;

  private static final long MICROS_MIN = TimeUnit.MILLISECONDS.toMicros(RaftLimits.SLOW_MILLIS_MIN);

  private final Deque<Sample> samples = new ArrayDeque<>();
  private final Window fsync = new Window();
  private final Window cpuWait = new Window();
  private final Window millicores = new Window();
  private final Comparison disk = new Comparison(fsync);
  private final Comparison cpu = new Comparison(cpuWait);
  private long capacityMillicores;
  private long seconds;
  private long blockedSeconds;
  private boolean fallsBehind;

  /** One measurement against the peers', with hysteresis. */
  private static final class Comparison {
    private final Window own;
    private long peerMicros;
    private boolean isSlow;

    Comparison(Window own) {
      this.own = own;
    }

    /** Without a quorum to compare with, a node can recover but not become slow. */
    void update(OptionalLong quorumMicros, long noiseMicros) {
      peerMicros = quorumMicros.orElse(peerMicros);
      long threshold =
          Math.max(MICROS_MIN, RaftLimits.SLOW_FACTOR * Math.max(peerMicros, noiseMicros));
      isSlow =
          isSlow
              ? own.median() >= threshold / 2
              : quorumMicros.isPresent() && own.low() >= threshold;
    }

    Optional<Problem> problem(Cause cause, String what) {
      return isSlow
          ? Optional.of(
              new Problem(
                  cause,
                  String.format(
                      Locale.ROOT,
                      "%s takes %.0f ms, against %.1f ms on its peers",
                      what,
                      own.median() / 1e3,
                      peerMicros / 1e3)))
          : Optional.empty();
    }
  }

  /**
   * Takes the next second.
   *
   * @param peers the recent readings of the other voters
   * @param peerCount how many other voters there are, silent ones included
   */
  void add(Sample sample, List<ClockReading> peers, int peerCount) {
    remember(sample);
    int quorum = peerCount < 2 ? 1 : (peerCount + 1) / 2 + 1;
    List<Speed> speeds =
        peers.stream()
            .map(ClockReading::getFitness)
            .filter(Fitness::hasSpeed)
            .map(Fitness::getSpeed)
            .toList();
    // A thread that returns from an fsync waits for a CPU too, which is not the disk's fault.
    disk.update(ofQuorum(speeds.stream().mapToLong(Speed::getFsyncMicros), quorum), cpuWait.high());
    if (seconds > SLOW_WARM_UP_SECONDS) {
      Stream<Speed> stronger =
          speeds.stream().filter(peer -> peer.getCapacityMillicores() >= 2 * capacityMillicores);
      cpu.update(ofQuorum(stronger.mapToLong(Speed::getCpuWaitMicros), quorum), 0);
      fallsBehind = fallsBehind(peers, quorum);
    }
  }

  private void remember(Sample sample) {
    seconds++;
    blockedSeconds = sample.isBlocked() ? blockedSeconds + 1 : 0;
    // An idle cluster writes a little less often than once a second.
    Sample measured = sample.fsyncs() > 0 || samples.isEmpty() ? sample : samples.getLast();
    fsync.add(Math.max(measured.fsyncMicros(), TimeUnit.SECONDS.toMicros(blockedSeconds)));
    cpuWait.add(sample.cpuWaitMicros());
    millicores.add(sample.millicores());
    capacityMillicores =
        cpuWait.low() >= MICROS_MIN && sample.cpuWaitMicros() >= MICROS_MIN
            ? millicores.high()
            : Math.max(capacityMillicores, sample.millicores());
    samples.addLast(sample);
    if (samples.size() > RaftLimits.SLOW_WINDOW_SECONDS + 1) {
      samples.removeFirst();
    }
  }

  private static OptionalLong ofQuorum(LongStream micros, int quorum) {
    return micros.sorted().skip(quorum - 1L).findFirst();
  }

  /** A node that is catching up is behind too, but its backlog shrinks. */
  private boolean fallsBehind(List<ClockReading> peers, int quorum) {
    Sample then = samples.getFirst();
    Sample now = samples.getLast();
    return then.appliedIndex() < now.appliedIndex()
        && now.appliedIndex() < then.commitIndex()
        && now.backlog() > then.backlog()
        && peers.stream().filter(peer -> peer.getAppliedLogIndex() > then.commitIndex()).count()
            >= quorum;
  }

  Optional<Problem> problem() {
    if (blockedSeconds >= DISK_HUNG_SECONDS) {
      return Optional.of(
          new Problem(Cause.SLOW_DISK, "a log write has hung for " + blockedSeconds + " s"));
    }
    return cpu.problem(Cause.SLOW_CPU, "waiting for a CPU")
        .or(() -> disk.problem(Cause.SLOW_DISK, "a log fsync"))
        .or(this::backlogProblem);
  }

  private Optional<Problem> backlogProblem() {
    return fallsBehind
        ? Optional.of(
            new Problem(
                Cause.SLOW_CPU,
                "it applies entries more slowly than its peers, and is "
                    + samples.getLast().backlog()
                    + " behind"))
        : Optional.empty();
  }

  /** What the peers compare themselves with; empty until the window is full. */
  Optional<Speed> speed() {
    return seconds < RaftLimits.SLOW_WINDOW_SECONDS
        ? Optional.empty()
        : Optional.of(
            Speed.newBuilder()
                .setFsyncMicros(fsync.high())
                .setCpuWaitMicros(cpuWait.high())
                .setCapacityMillicores(capacityMillicores)
                .build());
  }
}
