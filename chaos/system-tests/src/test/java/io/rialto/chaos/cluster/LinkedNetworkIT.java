package io.rialto.chaos.cluster;

import org.junit.jupiter.api.Tag;

/** Links in this program, on any machine and for any user. */
@Tag("full")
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
