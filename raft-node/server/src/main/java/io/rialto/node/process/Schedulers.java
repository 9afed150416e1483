package io.rialto.node.process;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;

/** Threads for periodic work. */
public final class Schedulers {
  /** How long a stopping node waits for entries in flight and for its callers to hang up. */
  public static final int STOP_MILLIS_MAX = 5_000;

  private Schedulers() {}

  /** One thread, which does not keep the process alive. */
  public static ScheduledExecutorService daemon(String name) {
    return Executors.newSingleThreadScheduledExecutor(daemonThreads(name));
  }

  /** Makes threads that all have this name and do not keep the process alive. */
  public static ThreadFactory daemonThreads(String name) {
    return Thread.ofPlatform().daemon().name(name).factory();
  }

  /**
   * Runs each task on a new daemon thread. For rare tasks that block: on two cores, JDK 25 would
   * run them on the common pool's only thread, which delayed replies need too.
   */
  public static Executor threadPerTask(String name) {
    return task -> daemonThreads(name).newThread(task).start();
  }
}
