package io.rialto.node.ingress.watch;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.application.WatchView;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.reads.ReadLimits;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells all who watch what has changed. They share one look at the state, soon after an entry is
 * applied but only so often, so that what they cost does not grow with the commands. Without a
 * watcher there is no look.
 */
public final class Watches implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watches.class);
  private static final long PAUSE_NANOS =
      TimeUnit.MILLISECONDS.toNanos(WatchLimits.WATCH_PAUSE_MILLIS);

  private final ReplicatedMachine machine;
  private final ApplicationAdapter adapter;
  private final Reads reads;
  private final ReadThreads threads;
  private final ScheduledExecutorService looking =
      Executors.newSingleThreadScheduledExecutor(ReadThreads.named("rialto-watch"));

  // On that thread.
  private final Set<Watcher> watchers = new HashSet<>();
  private boolean isLooking;

  public Watches(
      ReplicatedMachine machine, ApplicationAdapter adapter, Reads reads, ReadThreads threads) {
    this.machine = machine;
    this.adapter = adapter;
    this.reads = reads;
    this.threads = threads;
  }

  public void watch(WatchRequest request, ServerCallStreamObserver<WatchReply> call) {
    Watcher watcher = new Watcher(request, Authentication.identity(), call);
    Optional<String> fault = adapter.fault(request);
    if (fault.isPresent()) {
      watcher.end(Failures.status(Refusal.invalid(fault.get())));
      return;
    }
    reads
        .isInLog(request.getAfterLogIndex())
        .whenCompleteAsync(
            (isInLog, failure) -> {
              if (failure != null) {
                watcher.end(Failures.status(failure));
                return;
              }
              if (!isInLog) {
                watcher.forget();
              }
              add(watcher);
            },
            looking);
  }

  private void add(Watcher watcher) {
    watchers.add(watcher);
    if (isLooking) {
      tell(List.of(watcher));
    } else {
      isLooking = true;
      look();
    }
  }

  /** Tells everybody, and comes again with a further entry, or after a while without one. */
  private void look() {
    long begunNanos = System.nanoTime();
    long index = tell(watchers);
    watchers.removeIf(Watcher::isOver);
    isLooking = !watchers.isEmpty();
    if (isLooking) {
      machine
          .whenApplied(index + 1)
          .orTimeout(WatchLimits.WATCH_SIGN_MILLIS, TimeUnit.MILLISECONDS)
          .whenComplete(
              (applied, none) -> {
                long pauseNanos = begunNanos + PAUSE_NANOS - System.nanoTime();
                looking.schedule(this::look, pauseNanos, TimeUnit.NANOSECONDS);
              });
    }
  }

  /** Returns the log index of what was shown; 0 while there is no state. */
  private long tell(Collection<Watcher> some) {
    try (StateView view = machine.view()) {
      WatchView look = new WatchView(view, adapter);
      some.stream()
          .filter(watcher -> !watcher.isOver() && !watcher.isServedElsewhere())
          // Those who are furthest behind get the room first, and each one takes some of it.
          .sorted(Comparator.comparingLong(Watcher::index))
          .filter(Watcher::isReady)
          .forEach(watcher -> tell(watcher, look));
      return look.logIndex();
    } catch (NotOpenException installing) {
      return 0;
    }
  }

  private void tell(Watcher watcher, WatchView look) {
    try {
      Reads.require(machine.whyForeign().map(Refusal::unavailable).orElse(null));
      if (watcher.isMuch(look) || !watcher.tellAtOnce(look)) {
        tellElsewhere(watcher);
      }
    } catch (RuntimeException e) {
      fail(watcher, e);
    }
  }

  private void tellElsewhere(Watcher watcher) {
    watcher.serveElsewhere(true);
    var unused =
        threads
            .scan(
                watcher.caller(),
                () -> {
                  try (StateView view = machine.view()) {
                    watcher.tellPatiently(new WatchView(view, adapter), this::stallMillisMax);
                  }
                })
            .whenComplete(
                (told, failure) -> {
                  if (failure != null) {
                    fail(watcher, failure);
                  }
                  watcher.serveElsewhere(false);
                });
  }

  /** A watch can be resumed, so it makes way for other scans sooner than a dump does. */
  private long stallMillisMax() {
    return threads.isScanQueued()
        ? IngressLimits.REPLY_STALL_MILLIS
        : ReadLimits.SCAN_STALL_MILLIS_MAX;
  }

  private static void fail(Watcher watcher, Throwable failure) {
    if (Failures.refusal(failure) == null) {
      LOG.warn("a watcher could not be told", failure);
    }
    watcher.end(Failures.status(failure));
  }

  /** Ends all calls but those that {@link ReadThreads} serve; to be called once. */
  @Override
  public void close() {
    Status stopping = Failures.status(Refusal.unavailable("this node is stopping"));
    CompletableFuture.runAsync(
            () ->
                watchers.stream()
                    .filter(watcher -> !watcher.isServedElsewhere())
                    .forEach(watcher -> watcher.end(stopping)),
            looking)
        .join();
    looking.shutdownNow();
  }
}
