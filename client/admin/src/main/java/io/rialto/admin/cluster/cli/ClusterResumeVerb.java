package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ProcessCluster;
import picocli.CommandLine.Command;

/** {@code cluster resume}. */
@Command(
    name = "resume",
    description = "Resumes a paused process with SIGCONT.",
    exitCodeList = {"0:done", "1:the operation failed", "2:invalid options"})
final class ClusterResumeVerb extends MemberVerb {

  @Override
  String done() {
    return "resumed";
  }

  @Override
  String next(String id) {
    return "./rialto cluster status";
  }

  @Override
  void act(ProcessCluster cluster, String id) throws ClusterException {
    cluster.resume(id);
  }
}
