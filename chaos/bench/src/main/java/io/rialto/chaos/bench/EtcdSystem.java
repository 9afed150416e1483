package io.rialto.chaos.bench;

import io.rialto.chaos.bench.plan.EtcdBatching;
import io.rialto.chaos.cluster.EtcdCluster;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * etcd under load. All puts go to its leader.
 *
 * @param batching for the main load; each further load gets a sweep of its own
 */
record EtcdSystem(EtcdCluster cluster, LoadPlan main, EtcdBatching batching, ProgressScreen screen)
    implements MeasuredSystem {

  @Override
  public List<LoadTarget> targets(LoadPlan plan) throws IOException, InterruptedException {
    String leader = cluster.leader().endpoint();
    return EtcdTarget.all(
        leader, plan, plan.equals(main) ? batching : EtcdSweep.run(leader, plan, screen).best());
  }

  @Override
  public Status status() throws IOException, InterruptedException {
    EtcdCluster.Leader leader = cluster.leader();
    Map<Long, String> parts = new HashMap<>();
    cluster
        .processIds()
        .forEach(id -> parts.put(id, id == leader.processId() ? LEADER : FOLLOWERS));
    return new Status(leader.logIndex(), parts);
  }

  @Override
  public void check(LoadCounts counts) throws BenchException {
    if (counts.failed() > 0 || counts.done() == 0) {
      throw new BenchException(
          "the run is void: " + counts.failed() + " of " + counts.ended() + " puts to etcd failed");
    }
  }
}
