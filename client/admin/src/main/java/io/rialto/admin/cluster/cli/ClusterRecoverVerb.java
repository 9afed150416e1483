package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.OfflineProgram;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code cluster recover}. */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Builds a new cluster from one stopped node's disk, when a majority of the disks is lost,"
          + " replicas have diverged, or a log entry halts every node. That disk stays as it is.",
      "Sessions of before end with it, and a node of before cannot join: the cluster has another id."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the directories are made",
      "1:no data is left, a majority is there, a node runs, INDEX cannot be reached, an entry"
          + " cannot be applied, or a directory cannot be read or written",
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
          "The data directories that are left, instead of all of a cluster on this host. Of"
              + " several, the one with the latest entry is taken; a diverged one only if it is"
              + " named alone.")
  private List<Path> from = List.of();

  @Option(
      names = "--to",
      paramLabel = "DIR",
      required = true,
      description = "Make the nodes' new data directories below DIR.")
  private Path to;

  @Option(
      names = "--at",
      paramLabel = "INDEX",
      description =
          "The last log entry to keep; the commands after it are listed and dropped (default: keep"
              + " the disk's rows, and replay the rest of its log).")
  private Long at;

  @Mixin private MachineChoice machine;

  @Override
  public Integer call() throws InterruptedException {
    if (at != null && at < 1) {
      throw new ParameterException(spec.commandLine(), "--at is a log index from 1 on, not " + at);
    }
    PrintWriter out = spec.commandLine().getOut();
    try {
      Optional<ClusterFile> former =
          from.isEmpty()
              ? Optional.of(ClusterFile.load(choice.directory()))
              : StoredCluster.fileOf(from.get(0));
      List<String> command = Programs.below(Checkout.root()).recovery(words(former));
      int exitCode = OfflineProgram.run(command, out, spec.commandLine().getErr());
      if (exitCode == ExitCodes.DONE) {
        ClusterChoice.say(out, "For nodes on other hosts see docs/operating/recovery.md.");
        ClusterChoice.say(out, "Next: " + next(to, former.map(ClusterFile::tls).isPresent()));
      }
      return exitCode;
    } catch (IOException e) {
      spec.commandLine().getErr().println("cluster recover: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }

  private List<String> words(Optional<ClusterFile> former) {
    List<String> words = new ArrayList<>(List.of("--to=" + to));
    if (at != null) {
      words.add("--at=" + at);
    }
    machine
        .path()
        .or(() -> former.flatMap(StoredCluster::jarOf))
        .ifPresent(jar -> words.add("--machine=" + jar));
    if (from.isEmpty()) {
      former.orElseThrow().nodes().forEach(node -> words.add("--from=" + node.data()));
    }
    from.forEach(directory -> words.add("--from=" + directory));
    return words;
  }

  /** The command line that starts the recovered cluster. */
  static String next(Path to, boolean isSecure) {
    Path jar = to.resolve(StoredCluster.JAR);
    return "./rialto cluster up --data "
        + quoted(to)
        + (Files.exists(jar) ? " --machine " + quoted(jar) : "")
        + (isSecure ? " --secure" : "");
  }

  private static String quoted(Path path) {
    String text = path.toString();
    return text.matches("[\\w./:@%+,=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
