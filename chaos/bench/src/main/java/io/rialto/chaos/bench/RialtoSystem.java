package io.rialto.chaos.bench;

import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.bench.plan.LoadCommands;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Rialto under load. Status connections stay open, so that a window does not pay for them. */
final class RialtoSystem implements MeasuredSystem, AutoCloseable {

  private final ProcessCluster cluster;
  private final NodeStatuses statuses;

  RialtoSystem(ProcessCluster cluster) {
    this.cluster = cluster;
    this.statuses = new NodeStatuses(cluster.file());
  }

  @Override
  public List<LoadTarget> targets(LoadPlan plan) throws BenchException {
    return targets(cluster.file().clientOptions(), plan);
  }

  static List<LoadTarget> targets(ClientOptions reached, LoadPlan plan) throws BenchException {
    if (plan.extras().commands() != LoadCommands.WORKLOAD) {
      return TradingTarget.all(reached, plan);
    }
    CommandRounds rounds = new CommandRounds(plan);
    return IntStream.range(0, plan.clients())
        .<LoadTarget>mapToObj(number -> new RialtoTarget(reached, plan, rounds.of(number)))
        .toList();
  }

  @Override
  public Status status() throws BenchException, InterruptedException {
    Map<String, NodeStatus> answers = statuses.all();
    Map<Long, String> parts = new HashMap<>();
    parts.put(cluster.file().quoteProxy().processId(), QUOTES);
    for (String node : new MeasuredCluster(cluster).nodes()) {
      boolean leads = answers.containsKey(node) && answers.get(node).getRole() == Role.LEADER;
      parts.put(cluster.file().node(node).processId(), leads ? LEADER : FOLLOWERS);
    }
    long logIndex =
        answers.values().stream()
            .mapToLong(NodeStatus::getAppliedLogIndex)
            .max()
            .orElseThrow(() -> new BenchException("no node reports its status"));
    return new Status(logIndex, parts);
  }

  @Override
  public void close() {
    statuses.close();
  }
}
