package io.rialto.node.plugged;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which thread is in which rule of a custom state machine, times the rules, and names those
 * that hang. It stops none: a time limit would make a command's result depend on the node's speed.
 * Thread-safe.
 */
public final class RuleWatch {
  private static final Logger LOG = LoggerFactory.getLogger(RuleWatch.class);
  private static final long QUERY = 0;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final LongSupplier nanos;
  private final Map<Thread, Call> running = new ConcurrentHashMap<>();
  private final RuleProgress progress;

  public RuleWatch(LongSupplier nanos) {
    this.nanos = nanos;
    progress = new RuleProgress(nanos.getAsLong());
  }

  RuleProgress progress() {
    return progress;
  }

  /** Runs a rule that is part of applying an entry, and that no command has asked for. */
  <T> T inEntry(long logIndex, String rule, Supplier<T> work) {
    return inEntry(logIndex, RuleProgress.CALLBACK, rule, work);
  }

  /** Runs the rule of the command at this place of an entry, counted from 1. */
  <T> T inEntry(long logIndex, int place, String rule, Supplier<T> work) {
    long startNanos = nanos.getAsLong();
    T result = watched(logIndex, rule, startNanos, work);
    long endNanos = nanos.getAsLong();
    progress.returned(logIndex, place, endNanos - startNanos, endNanos);
    return result;
  }

  <T> T inQuery(String rule, Supplier<T> work) {
    return watched(QUERY, rule, nanos.getAsLong(), work);
  }

  private <T> T watched(long logIndex, String rule, long startNanos, Supplier<T> work) {
    Thread thread = Thread.currentThread();
    running.put(thread, new Call(thread, logIndex, rule, startNanos));
    try {
      return work.get();
    } finally {
      running.remove(thread);
    }
  }

  /** Each rule that hangs, with its stack trace. The first look that finds one also logs it. */
  public List<String> hung() {
    return running.values().stream().filter(Call::hangs).map(Call::report).distinct().toList();
  }

  /**
   * Whether the thread that applies entries hangs in a rule; if so, that is logged. Blocks until a
   * running rule has returned or counts as hanging, at most {@link PluggedLimits#RULE_HANG_MILLIS}.
   */
  public boolean blocksTheLog() {
    return running.values().stream().anyMatch(call -> call.logIndex != QUERY && awaitHang(call));
  }

  private boolean awaitHang(Call call) {
    while (running.get(call.thread) == call) {
      if (call.hangs()) {
        call.report();
        return true;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return false;
  }

  private final class Call {
    private final Thread thread;
    private final long logIndex;
    private final String rule;
    private final long sinceNanos;
    private String report;

    Call(Thread thread, long logIndex, String rule, long sinceNanos) {
      this.thread = thread;
      this.logIndex = logIndex;
      this.rule = rule;
      this.sinceNanos = sinceNanos;
    }

    boolean hangs() {
      return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - sinceNanos)
          >= PluggedLimits.RULE_HANG_MILLIS;
    }

    synchronized String report() {
      if (report == null) {
        report =
            "the state machine hangs in "
                + (logIndex == QUERY ? "query " + rule : rule + " at entry " + logIndex)
                + " (docs/operating/state-machines.md):"
                + Arrays.stream(thread.getStackTrace())
                    .takeWhile(frame -> !frame.getClassName().equals(RuleWatch.class.getName()))
                    .limit(PluggedLimits.HANG_FRAMES_MAX)
                    .map(frame -> "\n\tat " + frame)
                    .collect(Collectors.joining());
        LOG.error("{}", report);
      }
      return report;
    }
  }
}
