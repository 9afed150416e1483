package io.rialto.chaos.demo;

import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.HashComparison;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.audit.Examination;
import io.rialto.chaos.audit.FinalReading;
import io.rialto.chaos.audit.Findings;
import io.rialto.chaos.audit.SentNumbers;
import io.rialto.chaos.cluster.Cleanup;
import io.rialto.chaos.history.AnswerTimes;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.workloads.ReplayOptions;
import io.rialto.workloads.ReplayReport;
import io.rialto.workloads.Replayer;
import io.rialto.workloads.WorkloadReader;
import io.rialto.workloads.WorkloadSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs a demo: cluster up, workload, leaders killed on the way, everything examined, cluster down.
 * Use once.
 *
 * <p>However it ends, by itself, by an exception or by a signal, no process is left behind.
 */
public final class Demo {

  private final DemoPlan plan;
  private final Programs programs;
  private final Steps steps;
  private ProgressScreen screen;
  private final Examination examination = new Examination();

  public Demo(DemoPlan plan, Programs programs, Steps steps, ProgressScreen screen) {
    this.plan = plan;
    this.programs = programs;
    this.steps = steps;
    this.screen = screen;
  }

  /** Blocks until all is done. The exception says why there can be no verdict. */
  public DemoOutcome run() throws IOException, InterruptedException {
    long started = System.nanoTime();
    SentNumbers sent = SentNumbers.of(plan.workload());
    Path folder = Files.createTempDirectory("rialto-demo-");
    ProcessCluster cluster =
        ProcessCluster.create(
            new ClusterPlan(folder, folder, plan.nodes(), plan.delayScale(), plan.seed(), true)
                .preferringC1()
                .withTls(plan.secure()),
            programs,
            screen::event);
    try (Cleanup cleanup = Cleanup.of(cluster, folder, plan.keep())) {
      steps.before(
          "a slow quote server, the quote proxy and " + plan.nodes() + " nodes start",
          "To follow the next steps, run this in a second terminal: ./rialto cluster status"
              + " --cluster "
              + folder);
      cluster.start();
      DemoOutcome outcome =
          plan.watched() ? runWatched(cluster, sent) : run(cluster, sent, started);
      steps.before(
          "all processes stop" + (cleanup.keepsFolder() ? "" : " and their data is deleted"),
          "This is your last opportunity to query the cluster before the verdict.");
      screen.event(
          "stopping all processes" + (cleanup.keepsFolder() ? "" : " and deleting their data"));
      return outcome;
    }
  }

  /** The time until somebody looks does not count. */
  private DemoOutcome runWatched(ProcessCluster cluster, SentNumbers sent)
      throws IOException, InterruptedException {
    try (Audience audience = Audience.gather(cluster.file(), screen)) {
      screen = audience;
      DemoOutcome outcome = run(cluster, sent, System.nanoTime());
      audience.dismiss(outcome.verdict());
      return outcome;
    }
  }

  private DemoOutcome run(ProcessCluster cluster, SentNumbers sent, long started)
      throws IOException, InterruptedException {
    KillSchedule schedule = new KillSchedule(sent.count(), plan.kills(), steps.waitsForViewer());
    ClientOptions reached =
        plan.secure() ? ClusterAccess.close(cluster.file()) : cluster.file().clientOptions();
    try (RialtoClient client = RialtoClient.connect(reached);
        LeaderKiller killer = new LeaderKiller(cluster, schedule, steps, screen::event)) {
      RunRecorder recorder = new RunRecorder(schedule, killer::killNext, screen::workloadProgress);
      steps.before(
          String.format(Locale.ROOT, "%,d commands of many users are sent", schedule.commands()),
          "One node leads, and all hold the same hash at the same log index.");
      ReplayReport report = replay(client, recorder, schedule);
      List<LeaderKill> kills = killer.finish();
      steps.before(
          "the audit log and all balances are read, and checked by an independent replay",
          "All replicas have the same hash again.");
      long logIndex = examine(client, recorder, cluster.directory().resolve("audit.xml"));
      screen.event("comparing the replicas");
      HashComparison replicas;
      ServiceTime service;
      try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
        replicas = cluster.awaitHashes(statuses, logIndex);
        service =
            kills.stream()
                .map(LeaderKill::service)
                .reduce(ServiceTime.of(statuses.all().values()), ServiceTime::plus);
      }
      Findings findings = examination.conclude(sent.numbers());
      return new DemoOutcome(
          plan,
          report,
          kills,
          recorder.lastAnswerNanos(),
          outages(recorder.answeredNanos(), kills),
          examination,
          findings,
          replicas,
          service,
          logIndex,
          (System.nanoTime() - started) / 1_000_000,
          plan.keep() ? Optional.of(cluster.directory()) : Optional.empty());
    }
  }

  private ReplayReport replay(RialtoClient client, RunRecorder recorder, KillSchedule schedule)
      throws IOException, InterruptedException {
    screen.workloadStarts(
        String.format(
            Locale.ROOT, "replaying %s: %,d commands", shown(plan.workload()), schedule.commands()),
        schedule.commands());
    try (WorkloadSource source =
        new PacedWorkload(WorkloadReader.open(plan.workload()), schedule)) {
      return new Replayer(client, source, ReplayOptions.standard(), recorder).run();
    } finally {
      screen.workloadEnds();
    }
  }

  /** Reads all balances and the audit log up to the same log index, and replays the latter. */
  private long examine(RialtoClient client, RunRecorder recorder, Path auditLog)
      throws IOException {
    screen.event("reading all balances and the audit log at one log index");
    FinalReading reading = FinalReading.take(client, auditLog);
    screen.event("replaying the audit log");
    recorder.finished().forEach(examination::answered);
    reading.examine(examination);
    return reading.logIndex();
  }

  private static List<Long> outages(long[] answeredNanos, List<LeaderKill> kills) {
    AnswerTimes answers = new AnswerTimes(answeredNanos);
    return kills.stream()
        .map(kill -> answers.longestGapMillis(kill.killedNanos(), kill.succeededNanos()))
        .toList();
  }

  /** As a user would type it. */
  private static String shown(Path file) {
    Path here = Path.of("").toAbsolutePath();
    return (file.startsWith(here) ? here.relativize(file) : file).toString();
  }
}
