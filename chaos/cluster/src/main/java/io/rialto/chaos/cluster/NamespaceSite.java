package io.rialto.chaos.cluster;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ClusterLayout;
import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.client.cli.ClusterFile;
import io.rialto.net.OpenOption;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Each node in a network namespace of its own; quote proxy and source in this machine's. */
public final class NamespaceSite implements NetworkSite {

  private static final String NAMESPACES = "/run/netns/";

  private final NamespaceNetwork network;
  private final ClusterFile file;

  private NamespaceSite(NamespaceNetwork network, ClusterPlan plan) throws ClusterException {
    this.network = network;
    this.file = ClusterLayout.of(plan, this::address);
  }

  /** Lays out a new cluster at such a site. Needs what {@link ClusterKind#lacking} tells. */
  public static ProcessCluster cluster(
      ClusterPlan plan, Programs programs, Consumer<String> progress) throws IOException {
    plan.refuseForeignData();
    plan.requireGuarded();
    NamespaceSite site = open(plan);
    return ProcessCluster.create(plan, site.file, site, programs, progress);
  }

  private static NamespaceSite open(ClusterPlan plan) throws IOException {
    NamespaceNetwork network = NamespaceNetwork.open(ClusterLayout.nodes(plan), plan.directory());
    try {
      return new NamespaceSite(network, plan);
    } catch (ClusterException failure) {
      network.close();
      throw failure;
    }
  }

  private String address(String member) {
    return isNode(member)
        ? network.layout().nodes().get(member).address()
        : network.layout().host();
  }

  private boolean isNode(String member) {
    return network.layout().nodes().containsKey(member);
  }

  /** Not "ip netns exec": that would hide the control groups, by which Java knows its memory. */
  @Override
  public List<String> commandPrefix(String member) {
    // The variable, since a run may start an earlier release, which lacks --open.
    List<String> prefix = new ArrayList<>(List.of("env", OpenOption.VARIABLE + "=true"));
    if (isNode(member)) {
      prefix.add("nsenter");
      prefix.add("--net=" + NAMESPACES + network.layout().nodes().get(member).namespace());
    }
    return prefix;
  }

  @Override
  public String raftEndpoint(String from, ClusterFile.Node to) {
    return to.raftEndpoint();
  }

  @Override
  public boolean sharesPorts(String member) {
    return !isNode(member);
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public void close() throws ClusterException {
    network.close();
  }
}
