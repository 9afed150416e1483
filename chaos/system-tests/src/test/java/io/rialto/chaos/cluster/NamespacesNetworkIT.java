package io.rialto.chaos.cluster;

/** Namespaces and a switch for packets, where this machine and this user can have them. */
class NamespacesNetworkIT extends NetworkTrial {

  @Override
  ClusterKind kind() {
    return ClusterKind.NAMESPACES;
  }

  /** Here the attempt to connect hangs too, and is given up by the second one. */
  @Override
  int renewalsDuringACut() {
    return 2;
  }
}
