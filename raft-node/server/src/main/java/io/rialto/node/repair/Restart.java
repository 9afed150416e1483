package io.rialto.node.repair;

import java.util.Optional;

/** Replaces a node by a new one with the same options, for a repair that needs closed files. */
public interface Restart {
  /** What the previous node passed to {@link #now}; empty after an ordinary start. */
  Optional<String> purpose();

  /**
   * In a node's own process, returns only if it fails. Where nodes share a process, it may return
   * and leave the restart to another thread; until then, the node acts as after a failure. Any
   * thread.
   */
  void now(String purpose);
}
