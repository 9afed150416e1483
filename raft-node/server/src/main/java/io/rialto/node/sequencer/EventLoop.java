package io.rialto.node.sequencer;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Runs the {@link Sequencer}: its tasks one at a time and in order, and its turn after each batch
 * of them. {@link SequencerThread} is the real one; the simulation has one on virtual time.
 */
public interface EventLoop extends Executor {

  /** What a turn returns to end the loop. */
  long STOP = -1;

  /**
   * Begins to run tasks, also those that were posted before.
   *
   * @param turn returns after how many milliseconds it wants to run again if no task comes
   */
  void start(LongSupplier turn);

  /** Never blocks; any thread. After the loop has ended, the caller runs the task. */
  @Override
  void execute(Runnable task);

  /** Waits until the loop has ended, for so long at most. */
  void join(long millis);
}
