package io.rialto.node.process;

/**
 * What a halting node tells its operator to do. A node cannot know whether its directory is the
 * only good copy, so it never advises deleting it.
 */
public final class Advice {

  /** For a data directory that the node cannot start on again. */
  public static final String REBUILD_OR_RECOVER =
      "Do not delete the data directory: it may be the only copy. If the other nodes have a leader"
          + " (`rialto cluster status`), rename the directory and start the node with --bootstrap."
          + " If they have none, use `rialto inspect` and `rialto cluster recover`"
          + " (docs/operating/recovery.md)";

  /** For nodes of different incarnations. None of them can tell which one is in the wrong place. */
  public static final String WRONG_VOLUME =
      "Check --data and the mounted volume of each node, and delete nothing"
          + " (docs/operating/runbook.md#nodes-belong-to-different-clusters)";

  private Advice() {}
}
