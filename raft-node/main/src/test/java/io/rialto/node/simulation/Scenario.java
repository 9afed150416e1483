package io.rialto.node.simulation;

/** What a run's clients do, and what happens to the cluster meanwhile. */
interface Scenario {

  /** Lets time pass until every call has ended. The nodes have just started. */
  void run();
}
