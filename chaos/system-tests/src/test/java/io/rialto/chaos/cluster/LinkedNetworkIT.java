package io.rialto.chaos.cluster;

/** Links in this program, on any machine and for any user. */
class LinkedNetworkIT extends NetworkTrial {

  @Override
  ClusterKind kind() {
    return ClusterKind.PROCESSES;
  }

  @Override
  int renewalsDuringACut() {
    return 1;
  }
}
