package io.rialto.chaos.audit;

import java.util.Locale;

/**
 * One thing that must hold after a run.
 *
 * @param detail the figures behind it
 */
public record Claim(boolean holds, String claim, String detail) {

  /**
   * Holds if nothing of these kinds was found.
   *
   * @param detail what is said then; else how much was found
   */
  public static Claim of(
      Findings findings,
      String claim,
      String detail,
      Discrepancy.Kind first,
      Discrepancy.Kind... others) {
    long found = findings.count(first, others);
    return found == 0
        ? new Claim(true, claim, detail)
        : new Claim(false, claim, String.format(Locale.ROOT, "%,d violations", found));
  }

  /** The claim as people read it. Programs match {@link #claim} in JSON, so its words are fixed. */
  public String printed() {
    return claim
        .replace("replicas hold the same", "replicas hold identical state")
        .replace("was true when it had to be", "met its consistency level")
        .replace("all of it could be looked at", "the whole history could be checked");
  }
}
