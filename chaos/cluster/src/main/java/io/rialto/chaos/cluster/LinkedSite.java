package io.rialto.chaos.cluster;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ClusterLayout;
import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.client.cli.ClusterFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * All processes on the loopback interface of this machine, engines over links in this program:
 * without it they do not find each other.
 */
public final class LinkedSite implements NetworkSite {

  private final TcpLinks links;

  private LinkedSite(TcpLinks links) {
    this.links = links;
  }

  /** Lays out a new cluster at such a site, which must end with this program. */
  public static ProcessCluster cluster(
      ClusterPlan plan, Programs programs, Consumer<String> progress) throws IOException {
    plan.refuseForeignData();
    plan.requireGuarded();
    ClusterFile file = ClusterLayout.onLoopback(plan);
    return ProcessCluster.create(plan, file, of(file, plan.seed()), programs, progress);
  }

  private static LinkedSite of(ClusterFile file, long seed) throws IOException {
    Map<String, String> engines =
        file.nodes().stream()
            .collect(Collectors.toMap(ClusterFile.Node::id, ClusterFile.Node::raftEndpoint));
    return new LinkedSite(TcpLinks.open(engines, new SplittableRandom(seed)));
  }

  @Override
  public List<String> commandPrefix(String member) {
    return List.of();
  }

  @Override
  public String raftEndpoint(String from, ClusterFile.Node to) {
    return from.equals(to.id()) ? to.raftEndpoint() : links.endpoint(new Way(from, to.id()));
  }

  @Override
  public boolean sharesPorts(String member) {
    return true;
  }

  @Override
  public Network network() {
    return links;
  }

  @Override
  public void close() throws ClusterException {
    links.close();
  }
}
