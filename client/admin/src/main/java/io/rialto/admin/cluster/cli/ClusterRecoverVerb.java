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
      "Creates a new cluster from the data directory of one stopped node. Use it after"
          + " quorum loss (a majority of the disks is lost), when replicas have diverged, or"
          + " when a log entry halts every node. The source directory is not modified.",
      "The new cluster has a different id: existing sessions end, and nodes of the old"
          + " cluster cannot join it."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the directories were created",
      "1:no data is left, a majority still has its data, a node is running, INDEX is"
          + " not reachable, an entry cannot be applied, or a directory cannot be read or"
          + " written",
      "2:invalid options"
    })
final class ClusterRecoverVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      split = ",",
      description =
          "The surviving data directories (default: all those of a cluster on this host)."
              + " The one with the latest log entry is used; a diverged one is used only if it is"
              + " the only one given.")
  private List<Path> from = List.of();

  @Option(
      names = "--to",
      paramLabel = "DIR",
      required = true,
      description = "Create the nodes' new data directories under DIR.")
  private Path to;

  @Option(
      names = "--at",
      paramLabel = "INDEX",
      description =
          "The last log entry to keep; later commands are listed and dropped (default: keep"
              + " the stored state and replay the rest of the log).")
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
