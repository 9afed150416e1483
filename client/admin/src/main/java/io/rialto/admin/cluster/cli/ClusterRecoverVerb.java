package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.admin.cluster.WorkerJvm;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.IgnoresClusterVariables;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.Reason;
import io.rialto.subprocess.ParsedOptions;
import io.rialto.subprocess.RecoverOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code cluster recover}. */
@Command(
    name = "recover",
    sortOptions = false,
    description = {
      "Creates a new cluster from the data directory of one stopped node. Use it after"
          + " quorum loss (a majority of the disks is lost), when replicas have diverged, or"
          + " when a log entry halts every node. The source directory is not modified.",
      "The new cluster has a different id: existing sessions end, and nodes of the old"
          + " cluster cannot join it.",
      "Without --at, it refuses if the directories form a majority that can start:"
          + " start those nodes instead. It also refuses directories of different clusters,"
          + " and stops if it may not read one, which might be the best. It warns of disputed"
          + " state hashes, of a replay that contradicts a reported hash, and of a next clock"
          + " tick that would halt the new cluster.",
      "A custom state machine's jar comes from --machine, from cluster.json or from the"
          + " stored state, and is copied into the new directory. The last line"
          + " of the output is the command that starts the new cluster."
    },
    exitCodeList = {
      "0:the directories were created",
      "1:no data is left, a majority still has its data, a node is running, INDEX is"
          + " not reachable, an entry cannot be applied, or a directory cannot be read or"
          + " written",
      "2:invalid options"
    })
@IgnoresClusterVariables
final class ClusterRecoverVerb extends ClusterSubcommand {

  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Mixin private RecoverOptions options;

  @Mixin private MachineChoice machine;

  @Override
  public Integer call() throws InterruptedException {
    if (options.at != null && options.at < 1) {
      throw new ParameterException(
          spec.commandLine(), "--at is a log index from 1 on, not " + options.at);
    }
    PrintWriter out = spec.commandLine().getOut();
    try {
      Optional<ClusterFile> former =
          options.from.isEmpty()
              ? Optional.of(ClusterFile.load(choice.directory()))
              : StoredCluster.fileOf(options.from.get(0));
      List<String> command = Programs.below(Checkout.root()).recovery(words(former));
      int exitCode = WorkerJvm.run(command, out, spec.commandLine().getErr());
      if (exitCode == ExitCodes.DONE) {
        ClusterChoice.say(out, "For nodes on other hosts see docs/operating/recovery.md.");
        ClusterChoice.say(
            out, "Next: " + next(options.to, former.map(ClusterFile::tls).isPresent()));
      }
      return exitCode;
    } catch (IOException e) {
      spec.commandLine().getErr().println("cluster recover: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }

  private List<String> words(Optional<ClusterFile> former) {
    List<String> words = new ArrayList<>();
    machine
        .path()
        .or(() -> former.flatMap(StoredCluster::jarOf))
        .ifPresent(jar -> words.add("--machine=" + jar));
    words.addAll(ParsedOptions.arguments(options));
    if (options.from.isEmpty()) {
      former.orElseThrow().nodes().forEach(node -> words.add(node.data()));
    }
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
