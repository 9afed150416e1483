package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.OfflineProgram;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.S3Options;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code inspect}; the node's own program does the work. */
@Command(
    name = "inspect",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Shows the contents of a stopped node's data directory or of a backup, read-only.",
      "Prints a summary if no option is given."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no damage or difference was found",
      "1:damage or a difference was found, a node is using the directory, or the"
          + " inspection failed",
      "2:invalid options"
    })
public final class InspectVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..2",
      paramLabel = "DIR",
      description =
          "A node's data directory, a backup directory or s3://BUCKET/PREFIX; two with --diff.")
  private List<String> directories;

  @Option(
      names = "--log",
      paramLabel = "RANGE",
      description = "Print log entries: FIRST..LAST, FIRST.., ..LAST or one index.")
  private String log;

  @Option(names = "--account", paramLabel = "USER", description = "Print a trading account.")
  private String account;

  @Option(
      names = "--rows",
      paramLabel = "PREFIX",
      arity = "0..1",
      fallbackValue = "",
      description = "Print a custom state machine's rows, or those whose keys begin with PREFIX.")
  private String prefix;

  @Option(
      names = "--checksums",
      description = "Verify the log and all stored rows, and print a SHA-256 of each table.")
  private boolean withChecksums;

  @Option(
      names = "--diff",
      description =
          "List the rows in which two replicas differ, and the log entries at which they"
              + " diverged.")
  private boolean isDiff;

  @Option(
      names = "--at",
      paramLabel = "INDEX",
      description = "Show or compare the rows after this log entry (default: the latest).")
  private Long at;

  @Mixin private MachineChoice machine;

  @Mixin private S3Options s3;

  @Override
  public Integer call() throws InterruptedException {
    try {
      return OfflineProgram.run(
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
    Optional.ofNullable(log).ifPresent(range -> words.add("--log=" + range));
    Optional.ofNullable(account).ifPresent(user -> words.add("--account=" + user));
    Optional.ofNullable(prefix).ifPresent(keys -> words.addAll(List.of("--rows", keys)));
    Optional.ofNullable(at).ifPresent(index -> words.add("--at=" + index));
    if (withChecksums) {
      words.add("--checksums");
    }
    if (isDiff) {
      words.add("--diff");
    }
    Optional<Path> jar =
        machine.path().isPresent()
            ? machine.path()
            : StoredCluster.fileOf(Path.of(directories.get(0))).flatMap(StoredCluster::jarOf);
    jar.ifPresent(path -> words.add("--machine=" + path));
    words.add("--");
    words.addAll(directories);
    return words;
  }
}
