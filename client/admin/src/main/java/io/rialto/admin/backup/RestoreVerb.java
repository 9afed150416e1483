package io.rialto.admin.backup;

import io.rialto.admin.ExitCodes;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.S3Options;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code restore}. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Restores a backup to a point in time. Creates data directories for all nodes"
          + " with the state after one log entry, verified against the hash chain. The backup"
          + " is not modified.",
      "The result is a new cluster incarnation with its own id. Nodes of the old"
          + " cluster cannot join it, and old clients, sessions and logins are told that the"
          + " cluster has changed."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the directories were created",
      "1:no backup covers that point, the backup is damaged, or a directory is not" + " writable",
      "2:invalid options"
    })
public final class RestoreVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FROM",
      description = "A directory or s3://BUCKET/PREFIX written by ./rialto backup.")
  private String from;

  @Option(
      names = "--at",
      paramLabel = "INDEX|TIME",
      description =
          "The last log index to include, or a time: 2026-12-19T18:02:11Z, \"2026-12-19"
              + " 18:02:11\" in this host's time zone, @SECONDS, or the output of date (default:"
              + " the latest point in the backup).")
  private String at;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Create the nodes' data directories under DIR, which must be empty or not exist.")
  private Path data;

  @Option(
      names = "--accounts",
      paramLabel = "FILE",
      description =
          "Instead of --data, write all accounts at that point to FILE as length-delimited"
              + " SummaryReply messages (trading.proto). --at may then list several points,"
              + " separated by commas.")
  private Path accounts;

  @Mixin private MachineChoice machine;

  @Mixin private S3Options s3;

  @Override
  public Integer call() throws InterruptedException {
    try {
      return BackupProgram.run(words(), Map.of());
    } catch (IOException e) {
      spec.commandLine().getErr().println("restore: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
  }

  private List<String> words() {
    List<String> words = new ArrayList<>(List.of("restore", from));
    words.addAll(s3.words());
    machine.path().ifPresent(jar -> words.add("--machine=" + jar));
    if (at != null) {
      words.add("--at=" + at);
    }
    if (data != null) {
      words.add("--data=" + data);
      words.add(
          "--next=./rialto cluster up --data "
              + data
              + machine.path().map(jar -> " --machine " + jar).orElse(""));
    }
    if (accounts != null) {
      words.add("--accounts=" + accounts);
    }
    return words;
  }
}
