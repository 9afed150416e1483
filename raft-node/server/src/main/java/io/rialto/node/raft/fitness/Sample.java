package io.rialto.node.raft.fitness;

import io.rialto.node.raft.RaftLimits;

/**
 * One second of a node. A longer pause of the process is one sample too, so it cannot fill a
 * window.
 *
 * @param fsyncs of the log that completed
 * @param fsyncMicros their mean duration
 * @param isWriting whether a log write was pending at the end
 * @param cpuWaitMicros how late a sleeping thread woke, on average
 * @param millicores the CPU that the process used
 */
record Sample(
    long fsyncs,
    long fsyncMicros,
    boolean isWriting,
    long cpuWaitMicros,
    long millicores,
    long commitIndex,
    long appliedIndex) {
  boolean isBlocked() {
    return isWriting && fsyncs == 0;
  }

  /** Whether the log got little more than its entry of each second, and nothing looks slow. */
  boolean isIdle() {
    return fsyncs <= 2 && !isWriting && cpuWaitMicros < RaftLimits.SLOW_MILLIS_MIN * 1_000 / 4;
  }

  long backlog() {
    return commitIndex - appliedIndex;
  }
}
