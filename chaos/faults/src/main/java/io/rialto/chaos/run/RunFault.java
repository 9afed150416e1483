package io.rialto.chaos.run;

import io.rialto.chaos.fault.Fault;

/**
 * One fault of a run. Times are of {@link System#nanoTime}.
 *
 * @param id in the history
 * @param injectedNanos when the injection returned; 0 before
 * @param healingNanos when the healing began; 0 before
 * @param healedNanos 0 while it is not healed
 * @param recoveredNanos when the cluster was found whole after it; 0 before
 */
record RunFault(
    long id,
    Fault fault,
    long fromNanos,
    long injectedNanos,
    long healingNanos,
    long healedNanos,
    long recoveredNanos) {

  RunFault injected(long nanos) {
    return new RunFault(id, fault, fromNanos, nanos, healingNanos, healedNanos, recoveredNanos);
  }

  RunFault healing(long nanos) {
    return new RunFault(id, fault, fromNanos, injectedNanos, nanos, healedNanos, recoveredNanos);
  }

  RunFault healed(long nanos) {
    return new RunFault(id, fault, fromNanos, injectedNanos, healingNanos, nanos, recoveredNanos);
  }

  RunFault recovered(long nanos) {
    return new RunFault(id, fault, fromNanos, injectedNanos, healingNanos, healedNanos, nanos);
  }
}
