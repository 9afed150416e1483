package io.rialto.chaos.run;

import io.rialto.chaos.audit.Claim;
import io.rialto.chaos.fault.FaultKind;
import io.rialto.chaos.fault.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Whether a run did enough to say anything: one that hardly did anything proves nothing. */
final class EnoughWork {

  /** These cause an election where they hit the leader, which the same node may win. */
  private static final Set<FaultKind> DETHRONING =
      Set.of(
          FaultKind.KILL,
          FaultKind.KILL_ALL,
          FaultKind.POWER_CUT,
          FaultKind.LONG_PAUSE,
          FaultKind.LEADER_ALONE,
          FaultKind.BLANK_NODE,
          FaultKind.ROLLING_RESTART,
          FaultKind.LEADERSHIP_TRANSFER);

  private EnoughWork() {}

  /**
   * @param kindsOffered how many kinds the scenario has here
   */
  static List<Claim> claims(
      Quota quota, int kindsOffered, long operations, List<RunFault> runFaults, int elections) {
    long kinds = runFaults.stream().map(runFault -> runFault.fault().kind()).distinct().count();
    long kindsMin = Math.min(kindsOffered, quota.kinds());
    long dethroning = runFaults.stream().filter(EnoughWork::dethrones).count();
    List<Claim> claims =
        new ArrayList<>(
            List.of(
                enough("enough was asked of it", operations, quota.operations(), "operations"),
                enough(
                    "enough was broken",
                    runFaults.size(),
                    quota.faults(),
                    runFaults.size() == 1 ? "fault" : "faults"),
                enough(
                    "in enough ways",
                    kinds,
                    kindsMin,
                    kinds == 1 ? "kind of fault" : "kinds of faults")));
    // Where no fault has to end a leader's term, there is nothing to check.
    if (dethroning > 0) {
      claims.add(
          enough(
              "leaders lost their place", elections, 1, elections == 1 ? "election" : "elections"));
    }
    return claims;
  }

  private static boolean dethrones(RunFault runFault) {
    Target target = runFault.fault().target();
    return DETHRONING.contains(runFault.fault().kind())
        && (target == Target.LEADER || target == Target.ALL);
  }

  private static Claim enough(String claim, long had, long needed, String of) {
    return new Claim(
        had >= needed,
        claim,
        String.format(Locale.ROOT, "%,d %s; a verdict needs at least %,d", had, of, needed));
  }
}
