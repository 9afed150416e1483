package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.audit.Claim;
import io.rialto.chaos.check.HistoryCheck;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.cluster.ClusterKind;
import io.rialto.chaos.report.ReportPage;
import io.rialto.chaos.report.RunReport;
import io.rialto.chaos.report.RunText;
import io.rialto.machine.plugin.MachineJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A chaos run of everything, and what must be true of each. What it leaves is below target. */
class ShortRun implements ChaosScreen {

  /** What most runs of everything do before they end. */
  static final Quota USUAL = new Quota(2_000, 5, 5);

  /** Only a run that is stuck gets there. */
  private static final int SECONDS_MAX = 300;

  private final List<String> events = new CopyOnWriteArrayList<>();
  private final ClusterKind kind;
  private final Quota quota;
  private volatile long answers;

  ShortRun(ClusterKind kind, Quota quota) {
    this.kind = kind;
    this.quota = quota;
  }

  /** Runs it. */
  RunReport requirePass(long seed) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(Path.of("target"), "chaos-it-").resolve("run");
    RunReport report = requirePass(seed, directory);

    assertThat(report.violations()).isEmpty();
    assertThat(report.claims()).allMatch(Claim::holds);
    assertThat(report.faults()).hasSizeGreaterThanOrEqualTo(quota.faults());
    assertThat(report.totals().clientsLost()).isPositive();
    assertThat(report.totals().operations()).isGreaterThanOrEqualTo(quota.operations());
    assertThat(report.intervals())
        .hasSizeGreaterThanOrEqualTo((int) (report.elapsedMillis() / 1_000));
    assertThat(report.leaderTerms()).isNotEmpty();
    assertThat(HistoryCheck.check(directory.resolve("history.jsonl.gz")).judgement())
        .isEqualTo(Judgement.PASS);
    assertThat(Files.readString(directory.resolve("audit-n1.xml")))
        .as("the audit log")
        .contains("status=open", "status=completed");
    assertThat(directory.resolve("data")).doesNotExist();
    return report;
  }

  /** Runs it in that directory, and says all that is known of a run that has not passed. */
  RunReport requirePass(long seed, Path directory) throws IOException, InterruptedException {
    RunReport report = run(Scenario.EVERYTHING, seed, directory, Optional.empty());
    Files.writeString(directory.resolve("report.html"), ReportPage.html(report));
    requirePass(report, directory);
    return report;
  }

  void requirePass(RunReport report, Path directory) {
    String text = new RunText(false, true).text(report, directory) + String.join("\n", events);
    assertThat(report.judgement()).as(text).isEqualTo(Judgement.PASS);
  }

  /** Runs a scenario until the quota is met, whatever the verdict. */
  RunReport run(Scenario scenario, long seed, Path directory, Optional<MachineJar> machine)
      throws IOException, InterruptedException {
    ChaosPlan plan =
        new ChaosPlan(
            scenario, SECONDS_MAX, seed, kind, 3, directory, false, machine, Optional.of(quota));
    try (ChaosRun run = new ChaosRun(plan, BuiltPrograms.find(), this)) {
      return run.run();
    }
  }

  /** How many commands have been answered so far. */
  long answers() {
    return answers;
  }

  List<String> events() {
    return events;
  }

  @Override
  public void event(String text) {
    events.add(text);
    System.out.println(Instant.now() + " " + text);
  }

  @Override
  public void starts(String what, int seconds) {
    events.add(what);
  }

  @Override
  public void now(Moment moment) {
    answers = moment.answers();
  }

  @Override
  public void ends() {}
}
