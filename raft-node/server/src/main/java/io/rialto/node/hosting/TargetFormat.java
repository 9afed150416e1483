package io.rialto.node.hosting;

import io.rialto.node.machine.chassis.Chassis;

/** The storage format that this process gives a new cluster, or one that is upgraded. */
public final class TargetFormat {
  public static final String VARIABLE = "RIALTO_DEVELOPMENT_FORMAT";

  /** The same as a system property, which takes precedence. */
  public static final String PROPERTY = "rialto.development.format";

  private TargetFormat() {}

  /** For a cluster that has this format now; 0 for a new one. */
  public static int of(int current) {
    String chosen = System.getProperty(PROPERTY, System.getenv(VARIABLE));
    boolean isDevelopment = Integer.toString(Chassis.DEVELOPMENT_FORM).equals(chosen);
    return Math.max(current, isDevelopment ? Chassis.DEVELOPMENT_FORM : Chassis.NEWEST_FORM);
  }
}
