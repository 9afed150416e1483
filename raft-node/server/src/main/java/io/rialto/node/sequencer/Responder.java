package io.rialto.node.sequencer;

import io.rialto.node.process.Schedulers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives answers to callers, on a thread of its own, so that neither the log nor the sequencer waits
 * for a connection. Answers that are delivered together leave each stream together. A few answers
 * cost less than a thread switch, so the caller's thread gives them if none are queued.
 */
public final class Responder implements AutoCloseable {

  /** Where a caller's replies gather. */
  public interface Outbox {

    /** Sends what the connection takes now; does not block. */
    void flush();
  }

  private static final Logger LOG = LoggerFactory.getLogger(Responder.class);

  private static final int INLINE_ANSWERS_MAX = 16;

  // Unbounded in itself; answers are bounded by the commands accepted.
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Schedulers.daemonThreads("rialto-responder"));
  private final Set<Outbox> toFlush = new LinkedHashSet<>();

  /** Held while answers run; guards {@link #toFlush}. */
  private final ReentrantLock running = new ReentrantLock();

  private final AtomicInteger queued = new AtomicInteger();

  /** Runs the answers in their order, then flushes the streams they went to. Any thread. */
  public void deliver(List<Runnable> answers) {
    if (answers.size() <= INLINE_ANSWERS_MAX
        && queued.get() == 0
        && !running.isHeldByCurrentThread()
        && running.tryLock()) {
      runAndUnlock(answers);
      return;
    }
    queued.incrementAndGet();
    try {
      thread.execute(
          () -> {
            running.lock();
            queued.decrementAndGet();
            runAndUnlock(answers);
          });
    } catch (RejectedExecutionException stopped) {
      LOG.debug("{} answers came after the node had stopped", answers.size());
    }
  }

  private void runAndUnlock(List<Runnable> answers) {
    try {
      answers.forEach(Responder::deliverOne);
      toFlush.forEach(outbox -> deliverOne(outbox::flush));
      toFlush.clear();
    } finally {
      running.unlock();
    }
  }

  private static void deliverOne(Runnable answer) {
    try {
      answer.run();
    } catch (RuntimeException | OutOfMemoryError e) {
      // One caller's connection, or direct memory for it; everyone else's answers go on.
      LOG.warn("an answer could not be given", e);
    }
  }

  /** The caller has replies to be sent; called by an answer. */
  public void flushLater(Outbox outbox) {
    toFlush.add(outbox);
  }

  /** Delivers what it has, and no more. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(Schedulers.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        LOG.warn("answers are left undelivered");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
