package io.rialto.node.raft.snapshot;

import java.time.InstantSource;
import java.util.NavigableSet;
import java.util.function.Supplier;

/**
 * Lets nodes take turns, by the clock: all apply the same, so what is due by what was applied is
 * due on all of them at once, and a node that flushes answers slowly. Clocks need not agree for
 * anything but that. Any thread.
 */
public final class Turns {
  static final long TURN_MILLIS = 200;

  private final String nodeId;
  private final Supplier<? extends NavigableSet<String>> nodes;
  private final InstantSource clock;

  /**
   * @param nodes the ids of those that take turns, as they are at the moment; who is not among them
   *     shares the first one's
   */
  public Turns(String nodeId, Supplier<? extends NavigableSet<String>> nodes, InstantSource clock) {
    this.nodeId = nodeId;
    this.nodes = nodes;
    this.clock = clock;
  }

  /** Whether it is this node's turn now. */
  boolean isMine() {
    NavigableSet<String> all = nodes.get();
    int place = all.contains(nodeId) ? all.headSet(nodeId).size() : 0;
    return Math.floorMod(clock.millis() / TURN_MILLIS, (long) all.size()) == place;
  }
}
