package io.rialto.chaos.run;

/**
 * The least work that a run must do to pass.
 *
 * @param operations of clients
 * @param faults that were injected
 * @param kinds different kinds of faults among them, or all that the scenario has if it has fewer
 */
public record Quota(long operations, int faults, int kinds) {

  public Quota {
    if (operations < 1 || faults < 1 || kinds < 1) {
      throw new IllegalArgumentException("a quota needs at least one operation and one fault");
    }
  }

  /** What is required of a run that ends on the clock. */
  static Quota ofSeconds(int seconds, Scenario scenario) {
    double faultsPerSecond =
        scenario.hasArchive()
            ? RunLimits.ARCHIVE_FAULTS_PER_SECOND_MIN
            : RunLimits.FAULTS_PER_SECOND_MIN;
    return new Quota(
        (long) seconds * RunLimits.OPERATIONS_PER_SECOND_MIN,
        Math.max(1, (int) (seconds * faultsPerSecond)),
        Math.min(
            RunLimits.KINDS_NEEDED_MAX,
            Math.max(1, (int) (seconds * RunLimits.KINDS_PER_SECOND_MIN))));
  }
}
