package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.admin.cluster.WorkerJvm;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.ReadOnly;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.S3Options;
import io.rialto.subprocess.InspectOptions;
import io.rialto.subprocess.ParsedOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code inspect}; the node's own program does the work. */
@Command(
    name = "inspect",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Shows the contents of a stopped node's data directory or of a backup, read-only.",
      "Without an option, prints the identity, term and vote, storage format, hashes,"
          + " log range, markers such as an open dispute, and the indexes that cluster recover"
          + " can reach.",
      "It needs no cluster or login, and never prints password hashes or tokens. Damage"
          + " is reported in lines that begin with DAMAGE. The latest state may include"
          + " uncommitted entries. A backup in S3 is downloaded to a temporary copy. For a"
          + " node in a rebuild, its before-repair/1 is a data directory with the old files.",
      "--diff compares directories or backups at the newest stored state, and names up"
          + " to 100 rows. If the hashes agree but the rows differ, a disk fault or another"
          + " program has changed them. Rows that a killed node had not flushed cannot be"
          + " shown. Different clusters are compared after a warning, because a restored one"
          + " shares its past with the backup.",
      "A custom state machine's jar comes from --machine, from cluster.json or from the"
          + " stored state. Without one, the log cannot be replayed, and fields have numbers"
          + " instead of names."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no damage or difference was found",
      "1:damage or a difference was found, a node is using the directory, or the"
          + " inspection failed",
      "2:invalid options"
    })
@ReadOnly
public final class InspectVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private InspectOptions options;

  @Mixin private MachineChoice machine;

  @Mixin private S3Options s3;

  @Override
  public Integer call() throws InterruptedException {
    try {
      return WorkerJvm.run(
          Programs.below(Checkout.root()).inspection(words()),
          spec.commandLine().getOut(),
          spec.commandLine().getErr());
    } catch (IOException e) {
      spec.commandLine().getErr().println("inspect: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }

  private List<String> words() throws IOException {
    List<String> words = new ArrayList<>(s3.words());
    Optional<Path> jar =
        machine.path().isPresent()
            ? machine.path()
            : StoredCluster.fileOf(Path.of(options.directories.get(0)))
                .flatMap(StoredCluster::jarOf);
    jar.ifPresent(path -> words.add("--machine=" + path));
    words.addAll(ParsedOptions.arguments(options));
    return words;
  }
}
