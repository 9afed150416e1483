package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Relocation;
import io.rialto.admin.helper.Companions;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.ClusterDirectory;
import io.rialto.client.cli.CurrentCluster;
import io.rialto.client.cli.KnownClusters;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code cluster down}. */
@Command(
    name = "down",
    description = {
      "Stops all processes of the cluster and keeps its data. Sends SIGTERM, then"
          + " SIGKILL after a grace period, and returns when all processes have exited."
    },
    exitCodeList = {
      "0:all processes have exited",
      "1:there is no cluster, or it could not be stopped",
      "2:invalid options"
    })
final class ClusterDownVerb extends ClusterSubcommand {

  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  /** A directory that was renamed while it ran still owns its processes. */
  private void followMove(PrintWriter error) throws IOException {
    Optional<Relocation> found = Relocation.of(choice.directory(), Optional.empty());
    if (found.isPresent() && found.get().kind().equals(Optional.of(Relocation.Kind.MOVED))) {
      Companions.stopStartedIn(found.get().directory().origin(), choice.directory());
      CurrentCluster.forget(Checkout.root(), found.get().directory().origin());
      if (found.get().isRunning()) {
        found.get().move(line -> ClusterChoice.say(error, line));
      }
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter error = spec.commandLine().getErr();
    try {
      followMove(error);
      ProcessCluster cluster = choice.view(error);
      int running = cluster.running().size();
      Companions.stop(cluster.directory());
      cluster.stop();
      NodeStatuses.requireNone(cluster.file());
      CurrentCluster.forget(Checkout.root(), cluster.directory());
      if (running > 0 && ClusterDirectory.read(cluster.directory()).isSettled()) {
        // An earlier release may have started it.
        KnownClusters.remember(cluster.directory());
      }
      if (json) {
        out.println("{\"stopped\":" + running + "}");
      } else {
        out.println(
            "stopped "
                + running
                + " processes; the data stays in "
                + cluster.file().dataDirectory());
        ClusterChoice.nameOthers(out);
        out.println("Next: " + ClusterChoice.startAgain(cluster));
      }
      out.flush();
      return ExitCodes.DONE;
    } catch (IOException e) {
      error.println("cluster down: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }
}
