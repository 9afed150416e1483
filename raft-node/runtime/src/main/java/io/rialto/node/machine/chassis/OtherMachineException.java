package io.rialto.node.machine.chassis;

/**
 * Rows or a log belong to another machine than the one that is to work on them, or to a later one.
 */
public final class OtherMachineException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  OtherMachineException(MachineMark found, MachineMark own) {
    super(
        "the cluster's state machine is "
            + found
            + ", and this one is "
            + own
            + (found.equals(MachineMark.BUILT_IN)
                ? ": leave --machine out"
                : ": name its jar with --machine"));
  }
}
