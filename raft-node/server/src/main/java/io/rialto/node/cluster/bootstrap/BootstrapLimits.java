package io.rialto.node.cluster.bootstrap;

/** How often a node that may not take part yet asks the members, and how long it waits. */
public final class BootstrapLimits {
  /** Such a node asks the others this often whether it may take part. */
  public static final long ROLL_CALL_MILLIS = 100;

  /** How long another node may take to answer. */
  public static final long ROLL_CALL_ANSWER_MILLIS_MAX = 2_000;

  /** The deadline of a damaged node's calls to the others. */
  public static final int REPAIR_CALL_MILLIS_MAX = 5_000;

  private BootstrapLimits() {}
}
