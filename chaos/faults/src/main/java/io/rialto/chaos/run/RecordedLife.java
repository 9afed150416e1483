package io.rialto.chaos.run;

import io.rialto.admin.cluster.Cluster;
import io.rialto.chaos.audit.Claim;
import io.rialto.chaos.check.HistoryCheck;
import io.rialto.chaos.fault.Offer;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.chaos.history.HistoryWriter;
import io.rialto.chaos.report.RunReport;
import io.rialto.chaos.report.RunReport.Settings;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.LogInFile;
import io.rialto.client.cli.OutputFile;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * One life of a cluster: users trade on it while things break, and its history is judged. A cluster
 * that is made anew has another one.
 */
final class RecordedLife {

  private static final String HISTORY = "history.jsonl.gz";

  /**
   * What it came to.
   *
   * @param clients those who live on, where the cluster is made anew; the caller closes them
   */
  record Outcome(RunReport report, List<RialtoClient> clients) {}

  private final ChaosPlan plan;
  private final Cluster cluster;
  private final FaultSource source;
  private final List<Offer> offers;
  private final Map<String, String> lacking;
  private final ChaosScreen screen;
  private final EarlyEnd end;
  private final RunSessions sessions = new RunSessions();
  private Problems problems;
  private LeaderTerms leaderTerms;
  private List<RialtoClient> clients;

  RecordedLife(
      ChaosPlan plan,
      Cluster cluster,
      FaultSource source,
      List<Offer> offers,
      Map<String, String> lacking,
      ChaosScreen screen,
      EarlyEnd end) {
    this.plan = plan;
    this.cluster = cluster;
    this.source = source;
    this.offers = offers;
    this.lacking = lacking;
    this.screen = screen;
    this.end = end;
  }

  /**
   * Runs it, and judges it.
   *
   * @param directory where its history and audit logs go
   * @param survivors clients of another life, who trade on in this one; closed in the end
   */
  @SuppressWarnings("try") // The history is whole, and can be judged, only when it is closed.
  Outcome run(Path directory, List<RialtoClient> survivors)
      throws IOException, InterruptedException {
    OutputFile.createFolder(directory);
    problems = new Problems();
    leaderTerms = new LeaderTerms();
    clients = List.copyOf(survivors);
    sessions.lifeBegins();
    Path file = directory.resolve(HISTORY);
    Instant startedAt = Instant.now();
    try (HistoryWriter history = HistoryWriter.create(file).closedByItsOwner()) {
      history.write(
          new HistoryRecord.RunBegan(
              history.nanos(),
              HistoryRecord.RunBegan.FORMAT_VERSION,
              startedAt.toEpochMilli(),
              plan.seed(),
              cluster.allNodes(),
              !plan.scenario().hasHttpPrices(),
              plan.required().operations(),
              Wishes.tradingMethods(plan)));
      RunFigures figures = load(history, file);
      screen.event("reading all balances, hashes and audit logs");
      Optional<FinalLook.Seen> seen = look(history, directory);
      history.write(new HistoryRecord.RunEnded(history.nanos(), problems.inShort()));
      history.close();
      screen.event("checking the history");
      CheckedHistory checked =
          new CheckedHistory(
              HistoryCheck.check(file, plan.machine()).requiringCoverage(plan.allowedGaps()),
              plan.machine().isEmpty());

      RunReport report =
          new Conclusion(plan, figures, problems.all(), seen, checked)
              .report(settings(startedAt), kindsOffered(), lacking);
      return new Outcome(report, clients);
    }
  }

  private int kindsOffered() {
    return (int) offers.stream().map(Offer::kind).distinct().count();
  }

  private Settings settings(Instant startedAt) throws InterruptedException {
    return new Settings(
        plan.scenario().word(),
        plan.scenario().title(),
        plan.seed(),
        plan.seconds(),
        plan.cluster().name().toLowerCase(Locale.ROOT),
        plan.nodes(),
        RunLimits.USERS,
        plan.commandsPerSecond(),
        Surroundings.version(Checkout.root()),
        Surroundings.machine(),
        startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
        plan.command());
  }

  /** Runs the workload and injects faults until the quota is met or the time is over. */
  private RunFigures load(HistoryWriter history, Path file)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    LoadRecorder recorder = new LoadRecorder(start, plan.seconds());
    RunFaults runFaults = new RunFaults(history);
    NodeStates nodeStates = new NodeStates();
    screen.starts(plan.scenario().title(), plan.seconds());
    ScheduledExecutorService showing =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "chaos-screen"));
    try (NodeWatch watch =
            new NodeWatch(
                cluster,
                history,
                runFaults,
                problems,
                leaderTerms,
                nodeStates,
                screen::event,
                start);
        Workload workload =
            new Workload(
                LogInFile.options(cluster.file()),
                clients,
                sessions,
                history,
                recorder,
                plan,
                source);
        Health health = new Health(cluster, recorder, history, problems);
        FaultIntervals intervals =
            new FaultIntervals(source, runFaults, problems, screen::event, end.ending())) {
      watch.start();
      workload.start();
      long every = RunLimits.SHOW_EVERY.toMillis();
      showing.scheduleAtFixedRate(
          () -> show(recorder, runFaults, start), every, every, TimeUnit.MILLISECONDS);
      Schedule schedule = new Schedule(offers, plan.scenario().atOnceMax(), plan.seed());
      breakThings(schedule, intervals, health, runFaults, workload, recorder);
      if (!problems.any()) {
        new Overtime(plan, end.ending(), screen::event)
            .await(
                () -> {
                  workload.check();
                  return HistoryCheck.coverage(file, plan.machine());
                });
      }
      long stop = System.nanoTime();
      workload.stopSending();
      boolean settled = workload.settle();
      source.finish(problems);
      showing.shutdownNow();
      screen.ends();
      clients = plan.scenario().isMadeAnew() ? workload.leaveClients() : List.of();
      return new RunFigures(
          start,
          stop,
          end.isAsked(),
          settled,
          workload.clientsLost(),
          recorder,
          runFaults.all(),
          leaderTerms,
          nodeStates);
    } finally {
      showing.shutdownNow();
    }
  }

  private void breakThings(
      Schedule schedule,
      FaultIntervals intervals,
      Health health,
      RunFaults runFaults,
      Workload workload,
      LoadRecorder recorder)
      throws IOException, InterruptedException {
    long over = System.nanoTime() + TimeUnit.SECONDS.toNanos(plan.seconds());
    boolean whole = health.await("at the beginning");
    while (whole && !end.isAsked() && !isQuotaMet(recorder, runFaults, workload)) {
      FaultInterval interval = schedule.next().within(millisUntil(over));
      if (interval.millis() < RunLimits.INTERVAL_MILLIS_WORTH) {
        end.ending().await(Math.max(0, millisUntil(over)), TimeUnit.MILLISECONDS);
        break;
      }
      if (!end.ending().await(interval.quietMillis(), TimeUnit.MILLISECONDS)) {
        intervals.run(interval);
        whole = health.await("after the faults ended");
        runFaults.recovered();
      }
      workload.check();
    }
  }

  /** Never in a run that ends on the clock. The death of a client is part of every quota. */
  private boolean isQuotaMet(LoadRecorder recorder, RunFaults runFaults, Workload workload) {
    return plan.quota().isPresent()
        && workload.clientsLost() > 0
        && EnoughWork.claims(
                plan.required(),
                kindsOffered(),
                // The checker counts no answer that had to be resolved.
                recorder.answers() - recorder.counts().resolved(),
                runFaults.all(),
                leaderTerms.elections())
            .stream()
            .allMatch(Claim::holds);
  }

  private static long millisUntil(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos - System.nanoTime());
  }

  private void show(LoadRecorder recorder, RunFaults runFaults, long start) {
    screen.now(
        new ChaosScreen.Moment(
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start),
            recorder.answers(),
            runFaults.broken(),
            leaderTerms.latest()));
  }

  /** Nothing if the cluster cannot be looked at any more: that is a problem of its own. */
  private Optional<FinalLook.Seen> look(HistoryWriter history, Path directory)
      throws InterruptedException {
    try {
      return Optional.of(new FinalLook(cluster, history, directory).look());
    } catch (IOException e) {
      problems.add("not-readable", "balances or audit logs at the end: " + e.getMessage());
      return Optional.empty();
    }
  }
}
