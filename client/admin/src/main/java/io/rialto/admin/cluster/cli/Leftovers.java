package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.helper.Companions;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** What {@code cluster up} does about processes that still run in its directory. */
final class Leftovers {

  private Leftovers() {}

  /** Refuses if a voter runs, since the options of a start could not apply to it. */
  static void refuseIfUp(ProcessCluster cluster) throws ClusterException {
    List<String> running = cluster.running();
    List<String> down = cluster.nodes().stream().filter(node -> !running.contains(node)).toList();
    if (down.size() < cluster.nodes().size()) {
      throw new ClusterException(
          String.format(
              Locale.ROOT,
              "a cluster is %s in %s (running: %s): ./rialto cluster %s --cluster %s, or ./rialto cluster down --cluster %s first",
              down.isEmpty() ? "up already" : "partly up",
              cluster.directory(),
              String.join(", ", running),
              down.isEmpty() ? "status" : "restart " + down.get(0),
              cluster.directory(),
              cluster.directory()));
    }
  }

  /** Ends what has outlived the voters, so that it starts again with this start's options. */
  static void stop(ProcessCluster cluster, Consumer<String> progress) throws IOException {
    Companions.stop(cluster.directory());
    for (String member : cluster.running()) {
      progress.accept("restarting " + member + ", which ran without the nodes");
      cluster.terminate(member);
    }
  }
}
