package io.rialto.node.raft.ratis;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ForwardingExecutorService;

/** Shortens the path of an entry through the threads of a Ratis server. */
public final class ThreadSwitches {
  private static final String LOG_WRITER = "SegmentedRaftLogWorker";
  private static final Duration APPLY_REST = Duration.ofSeconds(1);

  private ThreadSwitches() {}

  /**
   * Has a follower acknowledge entries on the thread that fsynced them, and keeps the apply thread
   * from missing a commit ({@link WakeUp}), so that it need not look every 100 ms.
   *
   * @param server has been started
   */
  public static void shorten(RaftServer.Division server) {
    BooleanSupplier isLogLocked = RatisInternals.logLock(server.getRaftLog())::isWriteLocked;
    RatisInternals.replaceServerExecutor(server, pool -> new Acknowledger(pool, isLogLocked));
    RatisInternals.replaceApplySignal(server, new WakeUp(server.getMemberId(), APPLY_REST));
  }

  /**
   * An acknowledgement takes the log's lock. Its holder may be waiting for room in the log writer's
   * queue, so the log writer then leaves the task to the pool.
   */
  static final class Acknowledger extends ForwardingExecutorService {
    private final ExecutorService pool;
    private final BooleanSupplier isLogLocked;

    Acknowledger(ExecutorService pool, BooleanSupplier isLogLocked) {
      this.pool = pool;
      this.isLogLocked = isLogLocked;
    }

    @Override
    protected ExecutorService delegate() {
      return pool;
    }

    @Override
    public void execute(Runnable task) {
      if (Thread.currentThread().getName().endsWith(LOG_WRITER) && !isLogLocked.getAsBoolean()) {
        task.run();
      } else {
        pool.execute(task);
      }
    }
  }
}
