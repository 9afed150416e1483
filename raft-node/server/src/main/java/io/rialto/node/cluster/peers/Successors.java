package io.rialto.node.cluster.peers;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Status;
import io.rialto.node.process.Schedulers;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.ClockRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the other voters whether they can take leadership over. */
public final class Successors {
  /** How long a leader waits for its followers to say how far they are. */
  private static final int SUCCESSOR_ANSWER_MILLIS_MAX = 500;

  private static final long CATCH_UP_POLL_MILLIS = 100;

  private static final Logger LOG = LoggerFactory.getLogger(Successors.class);

  private final NodeConnections connections;

  public Successors(NodeConnections connections) {
    this.connections = connections;
  }

  /**
   * The voter that has applied most, of those that answer now; a sick one only if all are. Blocks
   * for {@link #SUCCESSOR_ANSWER_MILLIS_MAX} at most.
   *
   * @param others the voters but this node
   * @return empty if those that answer are no quorum, as when a whole cluster is stopped
   */
  public Optional<String> among(List<String> others) throws InterruptedException {
    Map<String, Future<ClockReading>> asked = new HashMap<>();
    for (String id : others) {
      asked.put(id, ask(id));
    }
    Map<String, ClockReading> readings = new HashMap<>();
    for (String id : others) {
      try {
        readings.put(id, asked.get(id).get());
      } catch (ExecutionException e) {
        LOG.info("{} cannot take leadership over: {}", id, e.getCause().getMessage());
      }
    }
    Comparator<ClockReading> better =
        Comparator.comparing((ClockReading reading) -> !reading.getFitness().getUnfitToLead())
            .thenComparingLong(ClockReading::getAppliedLogIndex);
    return 2 * readings.size() > others.size() + 1
        ? readings.keySet().stream().max(Comparator.comparing(readings::get, better))
        : Optional.empty();
  }

  /** Whether a node refuses calls, as one does that is stopping too. A slow one does not. */
  public boolean isGone(String id) throws InterruptedException {
    try {
      ask(id).get();
      return false;
    } catch (ExecutionException e) {
      return Status.fromThrowable(e).getCode() == Status.Code.UNAVAILABLE;
    }
  }

  /**
   * Waits while a voter lags in applying, because as the leader it would serve nothing until it had
   * caught up (RATIS-2311). One that does not answer is left to the transfer's own timeout.
   *
   * @param appliedIndex this node's, which keeps growing
   * @return completes with false if the voter still lags after {@link
   *     PeerLimits#SUCCESSOR_CATCH_UP_MILLIS_MAX}
   */
  public CompletableFuture<Boolean> whenCaughtUp(String id, LongSupplier appliedIndex) {
    long endNanos =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PeerLimits.SUCCESSOR_CATCH_UP_MILLIS_MAX);
    return CompletableFuture.supplyAsync(
        () -> {
          while (lags(id, appliedIndex.getAsLong())) {
            if (System.nanoTime() - endNanos >= 0) {
              return false;
            }
            Uninterruptibles.sleepUninterruptibly(CATCH_UP_POLL_MILLIS, TimeUnit.MILLISECONDS);
          }
          return true;
        },
        Schedulers.threadPerTask("rialto-successor"));
  }

  private boolean lags(String id, long appliedIndex) {
    try {
      long behind =
          appliedIndex - Uninterruptibles.getUninterruptibly(ask(id)).getAppliedLogIndex();
      return behind > PeerLimits.SUCCESSOR_LAG_ENTRIES_MAX;
    } catch (ExecutionException e) {
      LOG.debug("{} does not say how far it is", id, e);
      return false;
    }
  }

  private Future<ClockReading> ask(String id) {
    return PeersGrpc.newFutureStub(connections.peer(id))
        .withDeadlineAfter(SUCCESSOR_ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .readClock(ClockRequest.getDefaultInstance());
  }
}
