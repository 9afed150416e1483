package io.rialto.node.repair;

/** The bounds of scrubs and repairs. */
public final class RepairLimits {
  /** Findings that the reply to a scrub lists. */
  public static final int SCRUB_FINDINGS_MAX = 100;

  /** How often a node checks whether a scrub is due, or a repair has become safe. */
  public static final int REPAIR_LOOK_MILLIS = 500;

  /**
   * How long a damaged node that cannot run waits for a quorum of undamaged voters, from which it
   * can safely rebuild itself. It then halts.
   */
  public static final int REPAIR_WAIT_MILLIS_MAX = 60_000;

  private RepairLimits() {}
}
