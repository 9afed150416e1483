package io.rialto.admin.backup;

import io.rialto.admin.ExitCodes;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.Reason;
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
      "Makes data directories for all nodes out of a backup: the state after exactly one log entry,"
          + " proven by the hash chain. The backup stays as it is.",
      "It is a new life of the cluster, with an id of its own: no node of before can join it, and"
          + " clients, sessions and log-ins of before are told so."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the directories are made",
      "1:no backup holds that moment, the backup is damaged, or a directory cannot be written",
      "2:bad options"
    })
public final class RestoreVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FROM", description = "The folder that ./rialto backup has written.")
  private Path from;

  @Option(
      names = "--at",
      paramLabel = "INDEX|TIME",
      description =
          "The last log index that counts, or the time: 2026-12-19T18:02:11Z, \"2026-12-19"
              + " 18:02:11\" in this machine's time zone, @SECONDS, or what date prints (default:"
              + " the latest moment there is).")
  private String at;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Make the nodes' directories below DIR, which is empty or not there.")
  private Path data;

  @Option(
      names = "--accounts",
      paramLabel = "FILE",
      description =
          "Instead, write every account at that moment into FILE: messages SummaryReply"
              + " (trading.proto), each after its length. --at may name several, separated by commas.")
  private Path accounts;

  @Mixin private MachineChoice machine;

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
    List<String> words = new ArrayList<>(List.of("restore", from.toString()));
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
