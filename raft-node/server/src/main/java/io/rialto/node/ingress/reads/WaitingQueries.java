package io.rialto.node.ingress.reads;

import io.grpc.Context;
import io.rialto.node.ingress.call.CallSlots;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Holds queries that await a change of a custom state machine's rows, and runs them again when an
 * applied entry brings one. A waiting query has no thread and no view.
 *
 * <p>No change is missed between a run and the wait: a query stays registered while it runs again,
 * and one that has named new prefixes runs once more if an entry came after its view. Running one
 * too often is harmless. Thread-safe.
 */
final class WaitingQueries {
  /** Woken queries that run or are queued at one time, so that other queries find room. */
  static final int QUERIES_WOKEN_MAX = 16;

  /** The result of one run, and the key prefixes that it waits for. */
  record Run(QueryReply reply, List<String> awaited) {}

  private final CallSlots slots =
      new CallSlots(ReadLimits.EVENT_POLLS_MAX, ReadLimits.EVENT_POLLS_PER_USER_MAX);

  // Guarded by this.
  private final Map<ByteBuffer, Set<Query>> byPrefix = new HashMap<>();
  private final NavigableMap<Integer, Integer> countByLength = new TreeMap<>();
  private final Set<Query> woken = new LinkedHashSet<>();
  private int running;
  private long appliedIndex;
  private boolean isClosed;

  private static final class Query {
    final Supplier<CompletableFuture<Run>> again;
    final CompletableFuture<QueryReply> reply = new CompletableFuture<>();
    Set<ByteBuffer> prefixes = Set.of();
    boolean isRunning;
    boolean isOutdated;
    boolean hasTimedOut;

    /** The log index of its last run that awaited a change. */
    long awaitedAtIndex;

    /** The last entry that has changed a row under its prefixes, or may have. */
    long changedAtIndex;

    Query(Supplier<CompletableFuture<Run>> again) {
      this.again = again;
    }
  }

  /**
   * Takes a query after its first run, in the context of its call. Beyond the limits it fails with
   * {@link RefusedException}.
   *
   * @param user null for a caller to whom only the node's limit applies
   * @param waitOver completes when the caller's wait is over
   * @param again runs it on another thread
   */
  CompletableFuture<QueryReply> hold(
      Run first,
      String user,
      CompletableFuture<Void> waitOver,
      Supplier<CompletableFuture<Run>> again) {
    Optional<Runnable> slot = slots.take(user);
    if (slot.isEmpty()) {
      return CompletableFuture.failedFuture(
          new RefusedException(
              new Refusal(
                  ResultCode.OVERLOADED,
                  "too many queries wait for a change",
                  ReadLimits.RETRY_EVENT_POLL_MILLIS,
                  null,
                  0)));
    }
    Query query = new Query(again);
    settle(query, first);
    var unused = waitOver.thenRun(() -> timeOut(query));
    Context.current().addListener(ended -> refuse(query, "the caller has left"), Runnable::run);
    runWoken();
    return query.reply.whenComplete(
        (reply, failure) -> {
          waitOver.cancel(false);
          forget(query);
          slot.get().run();
        });
  }

  /** On the apply thread, once views show the entry. */
  void applied(EntryResult result) {
    synchronized (this) {
      // A snapshot may have brought the changes between.
      boolean hasGap = result.index() != appliedIndex + 1;
      appliedIndex = result.index();
      if (byPrefix.isEmpty()) {
        return;
      }
      Set<ByteBuffer> changed = hasGap ? byPrefix.keySet() : prefixesIn(result.changes());
      changed.forEach(prefix -> byPrefix.get(prefix).forEach(this::noteChange));
    }
    runWoken();
  }

  private Set<ByteBuffer> prefixesIn(Changes changes) {
    Set<ByteBuffer> found = new LinkedHashSet<>();
    changes.forEach(
        (table, key, row) -> {
          if (table == Table.PLUGGED) {
            for (int length : countByLength.headMap(key.length, true).keySet()) {
              ByteBuffer prefix = ByteBuffer.wrap(key, 0, length);
              if (byPrefix.containsKey(prefix)) {
                found.add(prefix);
              }
            }
          }
        });
    return found;
  }

  /** It runs a last time: keeping each reply for this moment could take a megabyte a query. */
  private void timeOut(Query query) {
    synchronized (this) {
      query.hasTimedOut = true;
      wake(query);
    }
    runWoken();
  }

  private void noteChange(Query query) {
    query.changedAtIndex = appliedIndex;
    wake(query);
  }

  private void wake(Query query) {
    query.isOutdated = true;
    if (!query.isRunning && !query.reply.isDone()) {
      woken.add(query);
    }
  }

  private void runWoken() {
    for (Query next = takeWoken(); next != null; next = takeWoken()) {
      Query query = next;
      CompletableFuture<Run> run =
          CompletableFuture.completedFuture(null).thenCompose(now -> query.again.get());
      CompletableFuture<Run> ended =
          run.whenComplete((result, failure) -> ran(query, result, failure));
      // A run that has ended at once leaves the next one to this loop, so the stack does not grow.
      if (!ended.isDone()) {
        var unused = ended.whenComplete((result, failure) -> runWoken());
      }
    }
  }

  private synchronized Query takeWoken() {
    if (woken.isEmpty() || running == QUERIES_WOKEN_MAX) {
      return null;
    }
    Query query = woken.iterator().next();
    woken.remove(query);
    query.isRunning = true;
    query.isOutdated = false;
    running++;
    return query;
  }

  private void ran(Query query, Run run, Throwable failure) {
    synchronized (this) {
      running--;
    }
    if (failure == null) {
      settle(query, run);
    } else {
      query.reply.completeExceptionally(failure);
    }
  }

  private void settle(Query query, Run run) {
    if (run.awaited().isEmpty()) {
      query.reply.complete(finalReply(query, run.reply()));
    } else if (!keepWaiting(query, run)) {
      query.reply.complete(heldReply(query, run.reply()).setTimedOut(true).build());
    }
  }

  private synchronized QueryReply.Builder heldReply(Query query, QueryReply reply) {
    return reply.toBuilder().setAwaitedAtLogIndex(query.awaitedAtIndex);
  }

  /**
   * Judges by log indexes alone, so that a slow or paused node reports no miss. A view can be ahead
   * of {@link #applied}, and then it is not known yet what its last entries have changed.
   */
  private synchronized QueryReply finalReply(Query query, QueryReply reply) {
    boolean isWoken = query.changedAtIndex > query.awaitedAtIndex;
    return heldReply(query, reply)
        .setWoken(isWoken)
        .setMissedWakeUp(
            !isWoken && reply.getCode() == ResultCode.OK && reply.getLogIndex() <= appliedIndex)
        .build();
  }

  private synchronized boolean keepWaiting(Query query, Run run) {
    if (query.hasTimedOut || isClosed || query.reply.isDone()) {
      return false;
    }
    Set<ByteBuffer> prefixes =
        run.awaited().stream()
            .map(prefix -> ByteBuffer.wrap(prefix.getBytes(StandardCharsets.UTF_8)))
            .collect(Collectors.toSet());
    boolean mayHaveMissed =
        !query.prefixes.containsAll(prefixes) && appliedIndex > run.reply().getLogIndex();
    forget(query);
    query.prefixes = prefixes;
    for (ByteBuffer prefix : prefixes) {
      byPrefix.computeIfAbsent(prefix, first -> new LinkedHashSet<>()).add(query);
      countByLength.merge(prefix.remaining(), 1, Integer::sum);
    }
    query.isRunning = false;
    query.awaitedAtIndex = run.reply().getLogIndex();
    if (mayHaveMissed) {
      noteChange(query);
    } else if (query.isOutdated) {
      wake(query);
    }
    return true;
  }

  private synchronized void forget(Query query) {
    for (ByteBuffer prefix : query.prefixes) {
      byPrefix.get(prefix).remove(query);
      byPrefix.remove(prefix, Set.<Query>of());
      countByLength.compute(prefix.remaining(), (length, count) -> count == 1 ? null : count - 1);
    }
    query.prefixes = Set.of();
    woken.remove(query);
  }

  private static void refuse(Query query, String why) {
    if (!query.reply.isDone()) {
      query.reply.completeExceptionally(new RefusedException(Refusal.unavailable(why)));
    }
  }

  /** Refuses those that wait, so that they move to another node. */
  void close() {
    List<Query> waiting;
    synchronized (this) {
      isClosed = true;
      waiting = byPrefix.values().stream().flatMap(Set::stream).toList();
    }
    waiting.forEach(query -> refuse(query, "this node is stopping"));
  }
}
