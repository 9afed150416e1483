package io.rialto.node.ingress.reads;

import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.proto.trading.MachineCall;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the queries of a custom state machine, any of which may loop. Java cannot stop a thread, so
 * a slow query's thread is replaced, its caller is answered at the time limit, and the same query
 * gets no further thread while it runs. Thread-safe.
 */
public final class QueryThreads implements AutoCloseable {
  /** So many threads of slow queries are replaced. */
  private static final int SLOW_QUERIES_MAX = 32;

  private static final long LOOK_MILLIS = 100;

  private final LongSupplier nanos;
  private final Set<Query<?>> running = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isWatched = new AtomicBoolean();
  private final ScheduledExecutorService watch =
      Executors.newSingleThreadScheduledExecutor(ReadThreads.named("rialto-query-watch"));
  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(
          ReadLimits.READ_THREADS,
          ReadLimits.READ_THREADS + SLOW_QUERIES_MAX,
          30,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(IngressLimits.READS_WAITING_MAX),
          ReadThreads.named("rialto-query"));
  private final FairQueue queue = new FairQueue(pool);

  public QueryThreads(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Runs a query in its caller's turn.
   *
   * @param overdue gives the answer in its place at the time limit
   */
  <R> CompletableFuture<R> run(
      ReadCaller caller,
      MachineCall call,
      long limitMillis,
      Supplier<R> work,
      Supplier<R> overdue) {
    if (!isWatched.getAndSet(true)) {
      watch.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }
    Query<R> query = new Query<>(call, limitMillis, work, overdue);
    queue.execute(caller, query);
    return query.answer;
  }

  private void look() {
    long slow =
        running.stream().filter(query -> query.ranFor(ReadLimits.QUERY_SLOW_MILLIS)).count();
    pool.setCorePoolSize(ReadLimits.READ_THREADS + (int) Math.min(slow, SLOW_QUERIES_MAX));
    running.stream().filter(query -> query.ranFor(query.limitMillis)).forEach(Query::giveUp);
  }

  @Override
  public void close() {
    watch.shutdownNow();
    // A query that still runs keeps the database open through its view.
    pool.shutdown();
  }

  private final class Query<R> implements Runnable {
    private final MachineCall call;
    private final long limitMillis;
    private final Supplier<R> work;
    private final Supplier<R> overdue;
    private final CompletableFuture<R> answer = new CompletableFuture<>();
    private volatile long sinceNanos;

    Query(MachineCall call, long limitMillis, Supplier<R> work, Supplier<R> overdue) {
      this.call = call;
      this.limitMillis = limitMillis;
      this.work = work;
      this.overdue = overdue;
    }

    @Override
    public void run() {
      if (hasTwinOlderThan(limitMillis)) {
        giveUp();
      } else if (hasTwinOlderThan(ReadLimits.QUERY_SLOW_MILLIS)) {
        answer.completeExceptionally(
            new RefusedException(Refusal.overloaded("the same query is still running")));
      } else {
        answer.completeAsync(this::watched, Runnable::run);
      }
    }

    /** Ends before the answer is known, so that a waiting query's next run is not its twin. */
    private R watched() {
      sinceNanos = nanos.getAsLong();
      running.add(this);
      try {
        return work.get();
      } finally {
        running.remove(this);
      }
    }

    private boolean hasTwinOlderThan(long millis) {
      return running.stream().anyMatch(other -> other.ranFor(millis) && other.call.equals(call));
    }

    boolean ranFor(long millis) {
      return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - sinceNanos) >= millis;
    }

    void giveUp() {
      answer.completeAsync(overdue, Runnable::run);
    }
  }
}
