package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ProcessCluster;
import picocli.CommandLine.Command;

/** {@code cluster kill}. */
@Command(
    name = "kill",
    description = "Kills a process with SIGKILL to simulate a crash. Returns when it has exited.",
    exitCodeList = {"0:done", "1:the operation failed", "2:invalid options"})
final class ClusterKillVerb extends MemberVerb {

  @Override
  String done() {
    return "killed";
  }

  @Override
  String next(String id) {
    return "./rialto cluster status, then ./rialto cluster restart " + id;
  }

  @Override
  Harm harm() {
    return Harm.WANTED;
  }

  @Override
  void act(ProcessCluster cluster, String id) throws ClusterException {
    cluster.kill(id);
  }
}
