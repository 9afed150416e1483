package io.rialto.node.raft.fitness;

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

  long backlog() {
    return commitIndex - appliedIndex;
  }
}
