package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.Programs;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.Reason;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code cluster recover}. */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "For a majority of disks that is lost for good: makes data directories for all nodes from the"
          + " best that is left, and says what may be missing. What was there stays as it is.",
      "Sessions of before end with it, and a node of before cannot join: the cluster has another id."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the directories are made",
      "1:no data is left, a majority is there, a node runs, or a directory cannot be read or written",
      "2:bad options"
    })
final class ClusterRecoverVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      split = ",",
      description =
          "The data directories that are left, of nodes started by hand; instead of a cluster on"
              + " this machine.")
  private List<Path> from = List.of();

  @Option(
      names = "--to",
      paramLabel = "DIR",
      required = true,
      description = "Make the nodes' new data directories below DIR.")
  private Path to;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter error = spec.commandLine().getErr();
    try {
      int exitCode = recover(spec.commandLine().getOut());
      if (exitCode == ExitCodes.DONE) {
        ClusterChoice.say(
            spec.commandLine().getOut(),
            "Next: ./rialto cluster up --data "
                + to
                + ", or docs/operating/exit-codes.md for nodes on other machines");
      }
      return exitCode;
    } catch (IOException e) {
      error.println("cluster recover: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }

  private int recover(PrintWriter out) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("--to", to.toString(), "--from"));
    left().forEach(directory -> words.add(directory.toString()));
    Process program =
        new ProcessBuilder(Programs.below(Checkout.root()).recovery(words))
            .redirectErrorStream(true)
            .start();
    try (BufferedReader said = program.inputReader()) {
      said.lines().forEach(line -> ClusterChoice.say(out, line));
    }
    return program.waitFor();
  }

  private List<Path> left() throws IOException {
    return from.isEmpty()
        ? ClusterFile.load(choice.directory()).nodes().stream()
            .map(node -> Path.of(node.data()))
            .toList()
        : from;
  }
}
