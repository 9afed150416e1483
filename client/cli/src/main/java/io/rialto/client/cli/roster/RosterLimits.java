package io.rialto.client.cli.roster;

/** The bounds of a roster. */
public final class RosterLimits {

  public static final int ROSTER_ROWS_MAX = 2_000;

  public static final int ROSTER_BYTES_MAX = 1_048_576;

  public static final int ROSTER_COLUMNS_MAX = 1_000;

  /** Rows that are not empty, above the header. */
  public static final int ROSTER_TITLE_ROWS_MAX = 20;

  /** Bad rows that one message names. */
  public static final int ROSTER_FAULTS_SHOWN = 20;

  private RosterLimits() {}
}
