package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.ClusterReport;
import io.rialto.client.cli.ReadOnly;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code cluster status}. */
@Command(
    name = "status",
    description =
        "Shows each node's role, term and log index, and compares their state at one log"
            + " index.",
    exitCodeList = {
      "0:there is a leader, all nodes participate without a problem, and the replicas are identical",
      "1:there is no cluster, or it is not healthy",
      "2:invalid options"
    },
    footer =
        """

        A node with a fault adds a line NODE: CAUSE: DETAIL; see docs/operating/runbook.md. A node \
        that does not answer is SILENT, and is asked again for up to 30 seconds. One that runs on \
        another cluster's data is FOREIGN. If a node answers at an address of --endpoints but not \
        at the one that it advertises, the first is used, with a warning.

        An outage of prices is reported, but does not change the exit code, because the nodes are \
        healthy.

        With --raft, the vote is "none" if the node has not voted in its term. A node on a full \
        disk halts and cannot log why, so the status names a disk with less than 1 MiB free.

        Peers whose certificates a node has refused in the last minute are warnings, and \
        refusedPeers in the JSON. A peer that opened the connection is named by the hosts in its \
        certificate, and a user's certificate is not reported. These warnings do not change the \
        exit code, because anybody who reaches a port can cause one. But if one running voter \
        refuses another, the status also reports peer-unreachable, and exits with 1.\
        """)
@ReadOnly
final class ClusterStatusVerb extends ClusterSubcommand {

  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Mixin private NodesByHand byHand;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Option(
      names = "--raft",
      description =
          "Show each node's term, vote and last log entry instead. --json always has them.")
  private boolean raft;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter error = spec.commandLine().getErr();
    try {
      ClusterReport report = look(error);
      out.print(
          json
              ? ClusterReportText.json(report) + System.lineSeparator()
              : raft ? RaftStateText.table(report) : ClusterReportText.table(report));
      out.flush();
      return report.isHealthy() ? ExitCodes.DONE : ExitCodes.FAILED;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException e) {
      error.println("cluster status: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }

  private ClusterReport look(PrintWriter error) throws IOException, InterruptedException {
    return byHand.areMeant()
        ? ClusterReport.at(byHand.options())
        : ClusterReport.of(choice.view(error));
  }
}
