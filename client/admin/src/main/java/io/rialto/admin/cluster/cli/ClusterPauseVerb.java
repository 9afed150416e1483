package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ProcessCluster;
import picocli.CommandLine.Command;

/** {@code cluster pause}. */
@Command(
    name = "pause",
    description =
        "Pauses a process with SIGSTOP. It stays alive but does not respond until it is"
            + " resumed.",
    exitCodeList = {"0:done", "1:the operation failed", "2:invalid options"})
final class ClusterPauseVerb extends MemberVerb {

  @Override
  String done() {
    return "paused";
  }

  @Override
  String next(String id) {
    return "./rialto cluster status, then ./rialto cluster resume " + id;
  }

  @Override
  Harm harm() {
    return Harm.WANTED;
  }

  @Override
  void act(ProcessCluster cluster, String id) throws ClusterException {
    cluster.pause(id);
  }
}
