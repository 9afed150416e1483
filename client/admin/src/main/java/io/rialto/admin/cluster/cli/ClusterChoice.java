package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.Relocation;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.CurrentCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Which cluster a verb means. */
final class ClusterChoice {

  @Option(
      names = "--cluster",
      paramLabel = "DIR",
      description = "The cluster directory (default: the current cluster).")
  private Path directory;

  Path directory() throws IOException {
    return directory == null
        ? CurrentCluster.directory(Checkout.root())
        : directory.toAbsolutePath().normalize();
  }

  /** The cluster; the exception says why there is none, and how to start one. */
  ProcessCluster open(PrintWriter progress) throws IOException {
    return ProcessCluster.open(
        directory(), Programs.below(Checkout.root()), line -> say(progress, line));
  }

  /** The same, also if it is down and its directory has moved. */
  ProcessCluster view(PrintWriter progress) throws IOException {
    return Relocation.view(
        directory(), Programs.below(Checkout.root()), line -> say(progress, line));
  }

  /** The cluster, which must be up. */
  ProcessCluster openRunning(PrintWriter progress) throws IOException {
    ProcessCluster cluster = open(progress);
    if (cluster.running().isEmpty()) {
      throw new ClusterException(
          "the cluster in "
              + cluster.directory()
              + " is down: start it with "
              + startAgain(cluster));
    }
    return cluster;
  }

  /** Says which clusters go on after one was stopped: verbs that name none would not find them. */
  static void nameOthers(PrintWriter out) throws IOException {
    for (Path other : CurrentCluster.started(Checkout.root())) {
      out.println("not stopped: the cluster in " + other + "; name it with --cluster " + other);
    }
  }

  /** The command line that starts a cluster that exists. */
  static String startAgain(ProcessCluster cluster) {
    return "./rialto cluster up --cluster " + cluster.directory();
  }

  static void say(PrintWriter progress, String line) {
    progress.println(line);
    progress.flush();
  }
}
