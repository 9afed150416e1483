package io.rialto.chaos.cluster;

import io.rialto.admin.cluster.Cluster;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ProcessCluster;
import java.util.Optional;
import java.util.Set;

/**
 * The ways between the nodes' engines, each direction on its own; nodes are named by id. What is
 * done to a way stays until {@link #heal()}, also while the nodes at its ends die and come back.
 * Safe for use by several threads; when a method returns, what it did holds.
 */
public interface Network {

  /** The network of a cluster; empty if faults cannot be injected into it. */
  static Optional<Network> of(Cluster cluster) {
    if (cluster instanceof ContainerCluster containers) {
      return containers.network();
    }
    return cluster instanceof ProcessCluster processes
            && processes.site() instanceof NetworkSite site
        ? Optional.of(site.network())
        : Optional.empty();
  }

  /** How to get a network with more effects than that of this cluster. */
  static String remedy(Cluster cluster) {
    Optional<String> lacking =
        cluster instanceof ContainerCluster ? PacketFilter.lacking() : Optional.empty();
    return lacking.orElse("choose a cluster in namespaces: its network can do all");
  }

  /** What this network can do to a way. */
  Set<Effect> effects();

  /** From now on nothing arrives any more from one node at the other. */
  void cut(String from, String to) throws ClusterException;

  /**
   * From now on what one node sends to the other is treated so; replaces what was said before, also
   * a cut.
   *
   * @throws IllegalArgumentException if it asks for an effect that is not among {@link #effects()}
   */
  void shape(String from, String to, Traffic traffic) throws ClusterException;

  /** All ways are straight again, from now on. */
  void heal() throws ClusterException;
}
