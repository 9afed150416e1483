package io.rialto.node.cluster.peers;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.sequencer.ClockVerdict;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.PeerClocks;
import io.rialto.node.transport.CertificateFailure;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.ClockRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's clock with the other nodes'. A leader whose clock is far ahead would make
 * log time run ahead for ever, one far behind would freeze it.
 *
 * <p>Every node reads every other's clock, at its start and regularly, whether it leads or not: so
 * one that is elected knows already, and a failover waits for nothing. Thread-safe.
 */
public final class ClockWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

  private final Leaders leaders;
  private final NodeConnections connections;
  private final NodeClock clock;
  private final PeerClocks peers;
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();
  private final Map<String, Streak> heard = new ConcurrentHashMap<>();

  /** The warning that was logged for each node that has not been read since. */
  private final Map<String, String> refusals = new ConcurrentHashMap<>();

  /** The nodes that have not taken this one for a node, on the connection that is open. */
  private final Set<String> denying = ConcurrentHashMap.newKeySet();

  private volatile BooleanSupplier isBusy = () -> false;
  private volatile BiConsumer<String, ClockReading> onReading = (node, reading) -> {};
  private volatile ClockVerdict announced = ClockVerdict.UNKNOWN;
  private long lastRoundNanos;
  private long lastReplacementNanos;

  public ClockWatch(Leaders leaders, NodeConnections connections, NodeClock clock) {
    this.leaders = leaders;
    this.connections = connections;
    this.clock = clock;
    this.peers = new PeerClocks(leaders, clock);
  }

  /**
   * @param busy whether this node leads under such a load that it should know more often how the
   *     others are; any thread
   * @param listener called with each reading and whose it is, on a thread that must not be blocked
   */
  public void start(
      ScheduledExecutorService thread,
      BooleanSupplier busy,
      BiConsumer<String, ClockReading> listener) {
    isBusy = busy;
    onReading = listener;
    lastRoundNanos = clock.nanos() - TimeUnit.MILLISECONDS.toNanos(ClockLimits.CLOCK_READ_MILLIS);
    lastReplacementNanos = lastRoundNanos;
    thread.scheduleWithFixedDelay(
        this::readIfDue, 0, ClockLimits.CLOCK_READ_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
  }

  public PeerClocks peerClocks() {
    return peers;
  }

  /** What this node knows of the time. Any thread; quick. */
  public ClockVerdict verdict(long millis) {
    return peers.verdict(millis);
  }

  /** The other nodes that were not heard of lately. Any thread. */
  public List<String> unheard() {
    return leaders.others().stream()
        .filter(other -> !peers.wasReadWithin(other, ClockLimits.SILENCE_MILLIS_MAX))
        .sorted()
        .toList();
  }

  /** For how long another node has kept answering; 0 while it is unheard. Any thread. */
  long heardForMillis(String other) {
    Streak streak = heard.get(other);
    return streak == null ? 0 : streak.millis();
  }

  private void readIfDue() {
    long nowNanos = clock.nanos();
    replaceDeniedConnections(nowNanos);
    boolean due =
        nowNanos - lastRoundNanos >= TimeUnit.MILLISECONDS.toNanos(ClockLimits.CLOCK_READ_MILLIS);
    if (due || isBusy.getAsBoolean() || verdict(clock.millis()) == ClockVerdict.UNKNOWN) {
      lastRoundNanos = nowNanos;
      leaders.others().forEach(this::read);
    }
  }

  /** The readings would otherwise keep such a connection open after the files are fixed. */
  private void replaceDeniedConnections(long nowNanos) {
    if (nowNanos - lastReplacementNanos
        >= TimeUnit.MILLISECONDS.toNanos(ClockLimits.CLOCK_READ_MILLIS)) {
      lastReplacementNanos = nowNanos;
      for (String other : List.copyOf(denying)) {
        denying.remove(other);
        connections.replacePeer(other);
      }
    }
  }

  private void read(String other) {
    if (!underWay.add(other)) {
      return;
    }
    try {
      connections.reconnect(other);
      PeersGrpc.newStub(connections.peer(other))
          .withDeadlineAfter(ClockLimits.CLOCK_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .readClock(ClockRequest.getDefaultInstance(), new Reader(other));
    } catch (RuntimeException e) {
      // Thrown on, it would end all further readings, and with them this node's leading.
      underWay.remove(other);
      LOG.warn("the clock of {} could not be asked for", other, e);
    }
  }

  private final class Reader implements StreamObserver<ClockReading> {
    private final String other;
    private final long sentNanos = clock.nanos();

    Reader(String other) {
      this.other = other;
    }

    @Override
    public void onNext(ClockReading reading) {
      peers.read(other, reading.getTimeMillis(), sentNanos);
      heard.computeIfAbsent(other, first -> new Streak(clock)).extend();
      if (refusals.remove(other) != null) {
        LOG.info("the clock of {} can be read again", other);
        connections.replaceAll(other);
      }
      announce();
      onReading.accept(other, reading);
    }

    @Override
    public void onError(Throwable failure) {
      underWay.remove(other);
      Status status = Status.fromThrowable(failure);
      Optional<String> refusal = CertificateFailure.of(failure);
      if (status.getCode() == Status.Code.PERMISSION_DENIED) {
        denying.add(other);
        refusal = Optional.of("it refuses this node's certificate: " + status.getDescription());
      }
      if (refusal.isPresent() && !refusal.get().equals(refusals.put(other, refusal.get()))) {
        LOG.warn("cannot read the clock of {}: {}", other, refusal.get());
      } else {
        LOG.debug("the clock of {} could not be read", other, failure);
      }
    }

    @Override
    public void onCompleted() {
      underWay.remove(other);
    }
  }

  /** Skew is an alarm on every node: one that follows now may lead next. */
  private synchronized void announce() {
    ClockVerdict now = verdict(clock.millis());
    if (now == announced) {
      return;
    }
    announced = now;
    switch (now) {
      case WITHIN -> LOG.info("this node's clock agrees with a majority's");
      case UNKNOWN -> LOG.warn("the clocks of too few nodes are known");
      case OUTSIDE ->
          LOG.error(
              "clock skew: this node's clock is more than {} ms from a majority's; it cannot lead",
              ClockLimits.CLOCK_SKEW_MILLIS_MAX);
    }
  }
}
