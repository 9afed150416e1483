package io.rialto.chaos.audit;

import java.util.Locale;
import java.util.Map;

/**
 * One thing that must hold after a run.
 *
 * @param detail the figures behind it
 */
public record Claim(boolean holds, String claim, String detail) {

  private static final Map<String, String> LABELS =
      Map.ofEntries(
          Map.entry("none that was answered is lost", "no acknowledged command is lost"),
          Map.entry("none was done twice", "no command was done twice"),
          Map.entry("each read was true when it had to be", "each read met its consistency level"),
          Map.entry("all of it could be looked at", "the whole history could be checked"),
          Map.entry(
              "after each fault all was whole again", "the cluster recovered from each fault"),
          Map.entry(
              "nodes did what each fault makes them do", "nodes reacted to each fault as expected"),
          Map.entry("no node ended without a reason", "no node exited unexpectedly"),
          Map.entry(
              "every unknown outcome is known in the end", "every unknown outcome was resolved"),
          Map.entry("enough was asked of it", "the run had enough operations"),
          Map.entry("enough was broken", "the run had enough faults"),
          Map.entry("in enough ways", "the run had enough kinds of faults"),
          Map.entry("leaders lost their place", "the run had enough elections"));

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
    // That one claim begins with the number of replicas.
    return LABELS.getOrDefault(claim, claim).replace("hold the same", "hold identical state");
  }
}
