package io.rialto.chaos.run;

import io.rialto.admin.cluster.Cluster;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.Folders;
import io.rialto.admin.cluster.MemberChanges;
import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.cluster.Cleanup;
import io.rialto.chaos.fault.FaultCatalogue;
import io.rialto.chaos.fault.FaultKind;
import io.rialto.chaos.fault.Offer;
import io.rialto.chaos.fault.Preparation;
import io.rialto.chaos.report.RunReport;
import io.rialto.client.cli.OutputFile;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.plugin.MachineJar;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One chaos run: a cluster of its own, a workload, faults, and the judgement. Use once.
 *
 * <p>However it ends, by itself, by an exception or by a signal, no process is left behind. A
 * signal ends it early, and this process lives until it is closed: keep it open until what it came
 * to is written down.
 */
public final class ChaosRun implements AutoCloseable {

  /** Where the history of the life before lies, if the cluster is made anew. */
  private static final String FIRST_LIFE = "first-life";

  private final ChaosPlan plan;
  private final Programs programs;
  private final ChaosScreen screen;
  private final EarlyEnd end = new EarlyEnd(this::takeAway);
  private volatile Cleanup cleanup;

  /** Null unless the scenario has an archive. */
  private ArchiveFaults archive;

  public ChaosRun(ChaosPlan plan, Programs programs, ChaosScreen screen) {
    this.plan = plan;
    this.programs = programs;
    this.screen = screen;
  }

  /** Blocks until all is done. The exception says why there can be no verdict. */
  public RunReport run() throws IOException, InterruptedException {
    Optional<String> missing = plan.cluster().lacking(programs);
    if (missing.isPresent()) {
      throw new ClusterException(missing.get());
    }
    Path data = plan.directory().resolve("data");
    OutputFile.createFolder(plan.directory());
    Cluster cluster =
        plan.cluster()
            .create(
                new ClusterPlan(
                        plan.directory().resolve("cluster"),
                        data,
                        plan.nodes(),
                        RunLimits.QUOTE_DELAY_SCALE,
                        plan.seed(),
                        true,
                        NodeRuntime.ofMinutes(nodeOptions()))
                    .preferringC1()
                    .withTls(isSecure())
                    .withMachine(plan.machine().map(MachineJar::path)),
                programs,
                screen::event);
    Preparation preparation = Preparation.of(cluster, plan.scenario().kinds());
    Closeable prepared = plan.keep() ? preparation::closeAndKeepData : preparation;
    try (Cleanup taking = Cleanup.whenClosed(cluster, prepared, data, plan.keep());
        ArchiveFaults archiving =
            plan.scenario().hasArchive()
                ? new ArchiveFaults((ProcessCluster) cluster, plan.seed())
                : null) {
      cleanup = taking;
      archive = archiving;
      FaultCatalogue catalogue = new FaultCatalogue(cluster, preparation);
      List<Offer> offers = plan.scenario().among(catalogue.offers());
      Map<String, String> lacking = new TreeMap<>();
      catalogue.lacking().forEach((kind, remedy) -> note(kind, remedy, lacking));
      requireSomething(offers, lacking);
      if (plan.scenario().hasHttpPrices()) {
        HttpPrices.use((ProcessCluster) cluster);
      }
      cluster.start();
      if (plan.readReplicas() > 0) {
        MemberChanges members = new MemberChanges((ProcessCluster) cluster);
        members.addReadReplica(members.nextId(), Optional.empty());
      }
      if (end.isAsked()) {
        throw new ClusterException("it was told to end before it began");
      }
      RunReport report = runWithAccess(cluster, catalogue, offers, lacking);
      screen.event("stopping all processes" + (plan.keep() ? "" : " and deleting their data"));
      return report;
    }
  }

  private List<String> nodeOptions() {
    List<String> options = new ArrayList<>(RunLimits.nodeOptions(plan.seed()));
    if (plan.scenario().hasHttpPrices()) {
      options.add(HttpPrices.EXCHANGE_SYMBOLS);
    }
    return options;
  }

  /**
   * Half of all seeds run on a cluster with certificates, in which nobody acts without a log-in.
   */
  private boolean isSecure() {
    return plan.seed() % 2 != 0;
  }

  /** A cluster that is made anew is open again, and its clients would have to log in anew. */
  private RunReport runWithAccess(
      Cluster cluster, FaultCatalogue catalogue, List<Offer> offers, Map<String, String> lacking)
      throws IOException, InterruptedException {
    if (!isSecure() || plan.scenario().isMadeAnew()) {
      return run(cluster, catalogue, offers, lacking);
    }
    screen.event("enabling authentication, and logging the clients in");
    ClosedCluster closed = ClosedCluster.close(cluster.file());
    try {
      return run(cluster, catalogue, offers, lacking);
    } finally {
      closed.close();
    }
  }

  private void note(FaultKind kind, String remedy, Map<String, String> lacking) {
    if (plan.scenario().kinds().contains(kind)) {
      lacking.put(kind.word(), remedy);
    }
  }

  /** When a run that was told to end does not. */
  private void takeAway() throws IOException {
    Cleanup begun = cleanup;
    if (begun != null) {
      begun.close();
    }
  }

  @Override
  public void close() {
    end.close();
  }

  private void requireSomething(List<Offer> offers, Map<String, String> lacking)
      throws ClusterException {
    if (offers.isEmpty()) {
      throw new ClusterException(plan.scenario().word() + " cannot run on this host: " + lacking);
    }
  }

  private RunReport run(
      Cluster cluster, FaultCatalogue catalogue, List<Offer> offers, Map<String, String> lacking)
      throws IOException, InterruptedException {
    FaultSource source =
        plan.scenario().hitsInTurn() ? FaultSource.inTurn(cluster) : FaultSource.of(catalogue);
    if (archive != null) {
      archive.begin();
      source = archive;
    }
    RecordedLife life = new RecordedLife(plan, cluster, source, offers, lacking, screen, end);
    if (!plan.scenario().isMadeAnew()) {
      return life.run(plan.directory(), List.of()).report();
    }
    RecordedLife.Outcome first = life.run(plan.directory().resolve(FIRST_LIFE), List.of());
    List<RialtoClient> survivors = first.clients();
    if (first.report().judgement() != Judgement.PASS || end.isAsked()) {
      survivors.forEach(RialtoClient::abort);
      return first.report();
    }
    screen.event("recreating the cluster while its clients keep running");
    makeAnew(cluster);
    RecordedLife.Outcome second = life.run(plan.directory(), survivors);
    second.clients().forEach(RialtoClient::abort);
    return second.report();
  }

  /** The same members at the same addresses, with nothing on their disks. */
  private static void makeAnew(Cluster cluster) throws IOException, InterruptedException {
    for (String node : cluster.nodes()) {
      cluster.kill(node);
    }
    for (String node : cluster.nodes()) {
      Folders.empty(cluster.dataDirectory(node));
    }
    for (String node : cluster.nodes()) {
      cluster.launchBlank(node);
    }
    for (String node : cluster.nodes()) {
      cluster.awaitReady(node);
    }
  }
}
