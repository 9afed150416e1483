package io.rialto.node.raft.fitness;

import io.rialto.node.health.Problem;
import io.rialto.node.health.Problem.Cause;
import io.rialto.node.health.Problems;
import io.rialto.node.raft.election.LeaderStallDetector;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.Fitness;
import io.rialto.proto.cluster.Speed;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a node's measurements, its problems and its peers' reports to the {@link HandOver}. */
public final class FitnessMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FitnessMonitor.class);
  private static final Set<Cause> HANDS_OVER =
      Set.of(Cause.DAMAGED, Cause.SLOW_DISK, Cause.SLOW_CPU);

  /** These concern the whole cluster, and say nothing against a successor. */
  private static final Set<Cause> SHARED =
      Set.of(Cause.ARCHIVE, Cause.LOG_TIME_AHEAD, Cause.DISPUTED);

  private final Problems problems;
  private final Peers peers;
  private final HandOver handOver;
  private final ScheduledExecutorService sampling;
  private final SlownessDetector detector = new SlownessDetector();
  private final LeaderStallDetector stall = new LeaderStallDetector();
  private volatile Optional<Problem> slowness = Optional.empty();
  private volatile Optional<Speed> speed = Optional.empty();
  private volatile boolean isReady;
  private volatile boolean isDiskFull;

  /**
   * Adds this node's slowness to its problems.
   *
   * @param others the other voters, as they are at the moment
   * @param transfer transfers leadership to one of them; returns at once
   * @param sampling a thread that does nothing else; it ends with this monitor
   */
  public FitnessMonitor(
      Problems problems,
      Supplier<List<String>> others,
      Function<String, CompletableFuture<Void>> transfer,
      ScheduledExecutorService sampling) {
    this.problems = problems;
    this.sampling = sampling;
    peers = new Peers(others);
    handOver = new HandOver(peers, transfer);
    problems.add(() -> slowness);
  }

  public void start(RaftServer.Division server) {
    new Sampler(server, this::sampled, sampling).schedule();
  }

  private void sampled(Sample sample) {
    peers.appliedHere(sample.appliedIndex());
    detector.add(sample, peers.recent(System.nanoTime()), peers.ids().size());
    Optional<Cause> before = slowness.map(Problem::cause);
    slowness = detector.problem();
    speed = detector.speed();
    LOG.debug("{}", sample);
    if (!slowness.map(Problem::cause).equals(before)) {
      slowness.ifPresentOrElse(
          problem -> LOG.warn("{}", describe(problem)),
          () -> LOG.info("this node is no longer slow"));
    }
  }

  /** Hands leadership over if that is due. One thread, about once a second. */
  public void look(
      boolean leads, boolean ready, long lastIndex, long appliedIndex, long rulesCompleted) {
    long nowNanos = System.nanoTime();
    isReady = ready;
    if (!leads) {
      isDiskFull = false;
    }
    Optional<Problem> sickness =
        problems.current().stream()
            .filter(problem -> HANDS_OVER.contains(problem.cause()))
            .findFirst();
    if (stall.isStalled(leads, lastIndex, appliedIndex, rulesCompleted, nowNanos)) {
      handOver.toAnyPeer(
          "standstill: this leader applies nothing after entry " + appliedIndex, nowNanos);
    } else if (isDiskFull) {
      isDiskFull = false;
      handOver.toAnyPeer("the disk is nearly full", nowNanos);
    } else if (sickness.isEmpty()) {
      handOver.healthy();
    } else if (leads) {
      handOver.toFitPeer(describe(sickness.get()), nowNanos);
    }
  }

  /** Has a leader make one attempt to hand over, to an unfit peer if need be. Any thread. */
  public void diskIsNearlyFull() {
    isDiskFull = true;
  }

  /** Another voter has reported. Any thread. */
  public void read(String id, ClockReading reading) {
    peers.read(id, reading, System.nanoTime());
  }

  /** What this node reports to its peers. Any thread; never blocks. */
  public Fitness fitness() {
    boolean isSick =
        problems.current().stream().anyMatch(problem -> !SHARED.contains(problem.cause()));
    Fitness.Builder fitness =
        Fitness.newBuilder().setUnfitToLead(isSick || !isReady).setSlow(slowness.isPresent());
    speed.ifPresent(fitness::setSpeed);
    return fitness.build();
  }

  private static String describe(Problem problem) {
    return problem.cause().label() + ": " + problem.detail();
  }

  @Override
  public void close() {
    sampling.shutdownNow();
  }
}
