package io.rialto.admin;

/** Exit codes of {@code cluster}, {@code demo}, {@code bench} and {@code check}. */
public final class ExitCodes {

  public static final int DONE = 0;

  /**
   * It could not be done, or {@code status} found a cluster that is not whole, or a demo's verdict
   * is bad.
   */
  public static final int FAILED = 1;

  /** Bad options; nothing was done. picocli gives it. */
  public static final int USAGE = 2;

  /** Something could not be carried through, or not all be looked at: there is no verdict. */
  public static final int NO_VERDICT = 3;

  private ExitCodes() {}
}
