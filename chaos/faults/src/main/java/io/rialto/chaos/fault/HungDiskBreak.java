package io.rialto.chaos.fault;

import io.rialto.admin.cluster.Cluster;
import java.io.IOException;
import java.util.List;

/** Nothing is written any more, and no write fails; mended by a disk that answers. */
final class HungDiskBreak implements Break {

  private final Cluster cluster;
  private final MemberFaults switches;

  HungDiskBreak(Cluster cluster, MemberFaults switches) {
    this.cluster = cluster;
    this.switches = switches;
  }

  @Override
  public void inject(List<String> members) throws IOException {
    for (String node : members) {
      switches.setDisk(node, "hang");
    }
  }

  @Override
  public void heal(List<String> members) throws IOException, InterruptedException {
    for (String node : members) {
      switches.mendDisk(node);
    }
    Members.restart(cluster, members);
  }
}
