package io.rialto.node.access.service;

import java.util.concurrent.atomic.LongAdder;

/**
 * Those who came to this node to log in, since its process started. What a follower passes on
 * counts where it is passed to. Any thread may add and read.
 */
public final class LogInCounts {
  private final LongAdder proven = new LongAdder();
  private final LongAdder refused = new LongAdder();

  void tried(boolean hasProof) {
    (hasProof ? proven : refused).increment();
  }

  /** They had the right password or certificate. */
  public long proven() {
    return proven.sum();
  }

  /** They had a wrong one, or came again too soon. */
  public long refused() {
    return refused.sum();
  }
}
