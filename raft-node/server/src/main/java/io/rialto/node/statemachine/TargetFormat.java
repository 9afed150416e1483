package io.rialto.node.statemachine;

import io.rialto.node.machine.chassis.Chassis;
import java.util.Optional;

/**
 * The storage format that this process gives a new cluster, or one that is upgraded. That is the
 * newest released one, unless {@link #VARIABLE} selects the one in development.
 */
public final class TargetFormat {
  public static final String VARIABLE = "RIALTO_DEVELOPMENT_FORMAT";

  /** The same as a system property, which takes precedence. */
  public static final String PROPERTY = "rialto.development.format";

  private TargetFormat() {}

  /**
   * The target for a cluster that has the {@code current} format, or 0 if it is new. It is never
   * lower than that, so a node that starts without the variable keeps its cluster's format.
   */
  public static int of(int current) {
    return Math.max(current, selected());
  }

  /**
   * What to tell the operator when a node starts.
   *
   * @throws IllegalArgumentException if the variable names no format that this build runs
   */
  public static Optional<String> warning() {
    return selected() == Chassis.NEWEST_FORM
        ? Optional.empty()
        : Optional.of(
            "%s selects storage format %d, which is in development: another build may not open the data of a cluster that gets it"
                .formatted(VARIABLE, selected()));
  }

  /** A format that has been released meanwhile selects nothing, so the setting can stay. */
  private static int selected() {
    String value = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, "")).strip();
    if (value.isEmpty()) {
      return Chassis.NEWEST_FORM;
    }
    if (!value.matches("[0-9]{1,4}") || Integer.parseInt(value) > Chassis.DEVELOPMENT_FORM) {
      throw new IllegalArgumentException(
          "%s is '%s', but must be empty or a storage format up to %d"
              .formatted(VARIABLE, value, Chassis.DEVELOPMENT_FORM));
    }
    return Math.max(Chassis.NEWEST_FORM, Integer.parseInt(value));
  }
}
