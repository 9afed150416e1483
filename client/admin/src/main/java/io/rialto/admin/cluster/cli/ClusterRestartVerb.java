package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ProcessCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code cluster restart}. */
@Command(
    name = "restart",
    mixinStandardHelpOptions = true,
    description =
        "Starts a process that is gone, or kills and starts one that runs; returns when it takes part.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:done", "1:could not be done", "2:bad options"})
final class ClusterRestartVerb extends MemberVerb {

  @Option(
      names = "--bootstrap",
      description =
          "Allow an empty data directory: of a node whose disk was replaced. The others bring it up.")
  private boolean bootstrap;

  @Override
  String done() {
    return "restarted";
  }

  @Override
  String next(String id) {
    return "./rialto cluster status";
  }

  @Override
  Harm harm() {
    return Harm.IN_PASSING;
  }

  @Override
  void act(ProcessCluster cluster, String id) throws ClusterException, InterruptedException {
    if (cluster.isRunning(id)) {
      cluster.kill(id);
    }
    if (bootstrap) {
      requireNode(cluster, id);
      cluster.launchBlank(id);
    } else {
      cluster.launch(id);
    }
    cluster.awaitServing(id);
  }
}
