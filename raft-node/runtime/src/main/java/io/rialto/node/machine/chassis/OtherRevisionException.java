package io.rialto.node.machine.chassis;

/** Intact data of another {@link Rows#REVISION}. It must never be repaired or discarded. */
public final class OtherRevisionException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** {@code what} is the subject of the message, such as "entry 12". */
  public OtherRevisionException(String what, long revision) {
    super(
        what
            + " has revision "
            + revision
            + " of storage format 7, and this build reads only revision "
            + Rows.REVISION
            + ". The data is intact: use the build that wrote it (docs/operating/upgrade.md)");
  }
}
