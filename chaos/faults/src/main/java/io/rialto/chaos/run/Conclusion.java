package io.rialto.chaos.run;

import io.rialto.chaos.audit.Claim;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.fault.Fault;
import io.rialto.chaos.history.AnswerTimes;
import io.rialto.chaos.report.Availability;
import io.rialto.chaos.report.Availability.Lane;
import io.rialto.chaos.report.Availability.LongOutage;
import io.rialto.chaos.report.Availability.Membership;
import io.rialto.chaos.report.Availability.QuorumLoss;
import io.rialto.chaos.report.RunReport;
import io.rialto.chaos.report.RunReport.Break;
import io.rialto.chaos.report.RunReport.Settings;
import io.rialto.chaos.report.RunReport.Totals;
import io.rialto.chaos.report.RunReport.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Puts together what a run saw itself and what the checker found, and says what it comes to. */
final class Conclusion {

  private static final int HASH_DIGITS_SHOWN = 16;

  private final ChaosPlan plan;
  private final RunFigures figures;
  private final List<Violation> problems;
  private final Optional<FinalLook.Seen> seen;
  private final CheckedHistory checked;

  /**
   * @param problems what the run itself saw
   * @param seen empty if the cluster could not be looked at in the end
   */
  Conclusion(
      ChaosPlan plan,
      RunFigures figures,
      List<Violation> problems,
      Optional<FinalLook.Seen> seen,
      CheckedHistory checked) {
    this.plan = plan;
    this.figures = figures;
    this.problems = problems;
    this.seen = seen;
    this.checked = checked;
  }

  /**
   * @param kindsOffered how many kinds of faults the scenario has here
   */
  RunReport report(Settings settings, int kindsOffered, Map<String, String> lacking) {
    List<Claim> claims = new ArrayList<>(checked.claims());
    replicas().ifPresent(claims::add);
    claims.add(none("after each fault all was whole again", "not-healthy", "not-healed"));
    claims.add(none("nodes did what each fault makes them do", "not-as-meant"));
    claims.add(none("no node ended without a reason", "unexplained-exit"));
    claims.add(inTime());
    claims.addAll(
        EnoughWork.claims(
            plan.required(),
            kindsOffered,
            checked.operations(),
            figures.runFaults(),
            figures.leaderTerms().elections()));
    List<Violation> violations = new ArrayList<>(problems);
    violations.addAll(checked.violations());
    return new RunReport(
        settings,
        judgement(claims, violations),
        millis(figures.stopNanos()),
        totals(),
        checked.coverage(),
        List.copyOf(claims),
        List.copyOf(violations),
        breaks(),
        figures.recorder().intervals(figures.stopNanos()),
        figures.leaderTerms().all(),
        availability(),
        lacking);
  }

  /** Violated is a failure; anything short of all that must hold is no pass. */
  private Judgement judgement(List<Claim> claims, List<Violation> violations) {
    if (!violations.isEmpty() || checked.judgement() == Judgement.FAIL) {
      return Judgement.FAIL;
    }
    boolean whole =
        checked.judgement() == Judgement.PASS
            && seen.isPresent()
            && claims.stream().allMatch(Claim::holds);
    return whole ? Judgement.PASS : Judgement.UNKNOWN;
  }

  private Optional<Claim> replicas() {
    return seen.map(
        look -> {
          boolean agree = look.agrees(plan.nodes() + plan.readReplicas());
          String hashes =
              agree
                  ? look.hashes().values().iterator().next().substring(0, HASH_DIGITS_SHOWN)
                  : look.hashes() + ", " + look.auditLogs() + " different audit logs";
          return new Claim(
              agree,
              "all "
                  + (plan.nodes() + plan.readReplicas())
                  + " replicas and their audit logs are equal",
              "hash " + hashes + " at log index " + count(look.logIndex()));
        });
  }

  private Claim none(String claim, String... kinds) {
    List<String> bad = List.of(kinds);
    long found = problems.stream().filter(problem -> bad.contains(problem.kind())).count();
    long faults = figures.runFaults().size();
    String injected = count(faults) + (faults == 1 ? " fault" : " faults");
    return new Claim(found == 0, claim, found == 0 ? injected : count(found));
  }

  private Claim inTime() {
    LoadRecorder.Counts counts = figures.recorder().counts();
    String detail =
        count(counts.resolved())
            + " resolved of "
            + count(counts.unknown())
            + "; "
            + figures.clientsLost()
            + " clients died";
    return new Claim(
        figures.settled() && !figures.cutShort(),
        figures.cutShort() ? "it ran to its end" : "every unknown outcome is known in the end",
        figures.cutShort() ? "it was told to end early" : detail);
  }

  private Totals totals() {
    LoadRecorder.Counts counts = figures.recorder().counts();
    return new Totals(
        checked.operations(),
        counts.done(),
        counts.rejected(),
        counts.retried(),
        counts.unknown(),
        counts.resolved(),
        counts.reads(),
        figures.clientsLost(),
        figures.leaderTerms().changes(),
        checked.lost(),
        checked.duplicated(),
        problems.size() + checked.violationCount());
  }

  private List<Break> breaks() {
    AnswerTimes answers = figures.recorder().answerTimes();
    List<Break> breaks = new ArrayList<>();
    for (RunFault runFault : figures.runFaults()) {
      Fault fault = runFault.fault();
      long recovered =
          runFault.recoveredNanos() == 0 ? figures.stopNanos() : runFault.recoveredNanos();
      breaks.add(
          new Break(
              fault.kind().word(),
              fault.kind().phrase(),
              fault.target().phrase(),
              fault.members(),
              fault.sentence(),
              millis(runFault.fromNanos()),
              millis(runFault.healingNanos()),
              millis(runFault.healedNanos()),
              millis(recovered),
              answers.longestGapMillis(runFault.fromNanos(), runFault.healedNanos())));
    }
    return breaks;
  }

  private Availability availability() {
    long end = millis(figures.stopNanos());
    List<Lane> lanes = figures.nodeStates().lanes(end);
    List<Membership> memberships = figures.nodeStates().memberships();
    List<Strike> strikes = figures.runFaults().stream().map(this::strike).toList();
    List<QuorumLoss> losses = QuorumLosses.of(lanes, memberships, strikes, end);
    OutageCauses causes = new OutageCauses(lanes, losses, strikes);
    List<LongOutage> outages =
        figures
            .recorder()
            .answerTimes()
            .gaps(Availability.LONG_OUTAGE_MILLIS, figures.startNanos(), figures.stopNanos())
            .stream()
            .map(gap -> causes.explain(millis(gap.fromNanos()), millis(gap.toNanos())))
            .toList();
    return new Availability(lanes, memberships, losses, outages);
  }

  private Strike strike(RunFault runFault) {
    return new Strike(
        runFault.fault().kind(),
        runFault.fault().members(),
        millis(runFault.fromNanos()),
        millis(runFault.injectedNanos()),
        millis(runFault.healingNanos()),
        millis(runFault.healedNanos()));
  }

  private long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos - figures.startNanos());
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
