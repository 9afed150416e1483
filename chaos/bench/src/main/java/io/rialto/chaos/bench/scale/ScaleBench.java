package io.rialto.chaos.bench.scale;

import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.bench.BenchException;
import io.rialto.chaos.bench.BenchRun;
import io.rialto.chaos.bench.BenchUser;
import io.rialto.chaos.bench.scale.ScaleOutcome.Sample;
import io.rialto.chaos.bench.scale.ScaleOutcome.Window;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Consistency;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Scales gateways out and in under load, kills the leader on the way, and checks the balances. */
public record ScaleBench(ScalePlan plan, Programs programs, ProgressScreen screen) {
  /** The peak is more than the most gateways can serve if they scale linearly. */
  private static final double PEAK_OVER_CAPACITY = 1.25;

  /** Of what the fewest can serve. */
  private static final double LOW_SHARE = 0.05;

  /** Blocks until all is done. The exception says why there are no figures. */
  public ScaleOutcome run(boolean keep) throws IOException, InterruptedException {
    String haproxy = Processes.find("haproxy", "haproxy");
    String locustfile = programs.installation().file("scale/locustfile.py").toString();
    List<String> locust = List.of(Processes.find("locust", "python3-locust"), "-f", locustfile);
    try (CpuQuotas quotas = new CpuQuotas(plan)) {
      CpuAffinity affinity = CpuAffinity.divide(CpuAffinity.coresOf(ProcessHandle.current()), plan);
      return BenchRun.onCluster(
          folder -> new ClusterPlan(folder, folder, 3, 0, 1, true),
          keep,
          programs,
          screen,
          cluster -> {
            try (Processes processes = new Processes(cluster.directory())) {
              Runtime.getRuntime().addShutdownHook(new Thread(processes::close, "stop-scale"));
              Gateways gateways =
                  new Gateways(plan, programs, processes, quotas, affinity, cluster.directory());
              ClientOptions root = ClusterAccess.close(cluster.file());
              gateways.scaleTo(ScalePlan.GATEWAYS_MIN);
              String url = gateways.startBalancer(haproxy);
              Locust load =
                  new Locust(locust, url, makeUsers(root), processes, cluster.directory());
              return measure(cluster, root, new ScaleRun(plan, gateways, load, screen), load);
            }
          });
    }
  }

  private List<BenchUser> makeUsers(ClientOptions root) throws BenchException {
    screen.event("making " + plan.users() + " users");
    ClientOptions loggedIn;
    try (AccessClient access = AccessClient.connect(root)) {
      loggedIn =
          root.withToken(
              access.logIn(root.credentials().user(), root.credentials().password()).getToken());
    }
    List<BenchUser> users = new ArrayList<>();
    while (users.size() < plan.users()) {
      users.add(BenchUser.make(loggedIn, "trader" + users.size()));
    }
    return users;
  }

  private ScaleOutcome measure(
      ProcessCluster cluster, ClientOptions root, ScaleRun run, Locust load)
      throws IOException, InterruptedException {
    double capacity = run.calibrate();
    double low = LOW_SHARE * capacity;
    double peak = PEAK_OVER_CAPACITY * capacity * plan.gatewaysMax() / ScalePlan.GATEWAYS_MIN;
    Window control = run.control(peak);
    load.offer(low);
    run.pass(plan.step().toSeconds() / 3);
    run.setAutoscaling(true);
    run.ramp(low, peak);
    run.awaitGateways(plan.gatewaysMax());
    run.setAutoscaling(false);
    Comparison comparison = run.compare();
    run.setAutoscaling(true);
    String leader = killLeader(cluster);
    run.pass(plan.step().toSeconds() / 3);
    cluster.launch(leader);
    run.ramp(peak, low);
    run.awaitGateways(ScalePlan.GATEWAYS_MIN);
    List<Sample> samples = run.finish();
    return new ScaleOutcome(
        plan, samples, control, comparison, leader, wrongBalances(root, load.expectedCash()));
  }

  private String killLeader(ProcessCluster cluster) throws IOException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      String leader =
          statuses
              .awaitReadyLeader(Duration.ofMinutes(1))
              .orElseThrow(() -> new BenchException("no node leads"));
      screen.event("killing the leader, " + leader);
      cluster.kill(leader);
      return leader;
    }
  }

  private long wrongBalances(ClientOptions root, Map<String, Long> expected) throws IOException {
    Map<String, Long> found = new HashMap<>();
    try (RialtoClient client = RialtoClient.connect(root)) {
      client.summaries(
          Consistency.STRICT,
          reply -> found.put(reply.getSummary().getUser(), reply.getSummary().getCashCents()));
    }
    long right = 0;
    for (Map.Entry<String, Long> account : expected.entrySet()) {
      Long cents = found.get(account.getKey());
      if (account.getValue().equals(cents)) {
        right++;
      } else {
        screen.event(
            account.getKey() + " has " + cents + " cents, but should have " + account.getValue());
      }
    }
    return plan.users() - right;
  }
}
