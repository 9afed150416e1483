package io.rialto.admin.backup;

import io.rialto.admin.ExitCodes;
import io.rialto.client.cli.ClusterPlace;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.PasswordOptions;
import io.rialto.client.cli.Reason;
import io.rialto.client.sdk.ClientOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code backup}. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Backs the cluster up while it serves: everything that was acknowledged by now, into a folder"
          + " that other backups of it may be in. Only what is new is fetched, from a follower if"
          + " there is one, and applied anew to see that it is good.",
      "./rialto restore brings any moment back. A backup holds what everybody has: in a cluster that"
          + " is closed, only administrators may take one."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the backup is good",
      "1:there is no cluster, no node could be asked, the backup is not good, or the folder cannot be"
          + " written; with --verify, the folder is damaged",
      "2:bad options"
    })
public final class BackupVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "TO", description = "The folder; made if it is not there.")
  private Path to;

  @Option(
      names = "--every",
      paramLabel = "TIME",
      description =
          "Go on: one backup every 30m, 1h, 1d, … until it is interrupted. Nodes give an alarm once"
              + " the latest good one is twice as old.")
  private String every;

  @Option(
      names = "--keep",
      paramLabel = "TIME",
      description = "Any moment of the last 12h, 7d, … can be restored; delete what is older.")
  private String keep;

  @Option(
      names = "--verify",
      description =
          "Take no backup: check every file of the folder, replay its log, and print the ranges that"
              + " can be restored. Needs no cluster and changes nothing.")
  private boolean verify;

  @Option(
      names = "--forget",
      description =
          "Take no backup: tell the nodes that no more go to this folder, so that they keep no log"
              + " and raise no alarm for it. Deletes nothing in the folder.")
  private boolean forget;

  @ArgGroup(exclusive = true)
  private ClusterPlace place = new ClusterPlace();

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "Whose log-in is used (default: the latest).")
  private String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "Log in for each backup, as the user of --as, with the password on FILE's first line. A"
              + " stored login ends after 12 hours.")
  private Path passwordFile;

  @Mixin private MachineChoice machine;

  @Option(names = "--json", description = "Print one JSON object for each backup.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    if (passwordFile != null && user == null) {
      throw new ParameterException(spec.commandLine(), "--password-file needs --as USER");
    }
    try {
      if (verify) {
        return BackupProgram.run(words(Optional.empty(), List.of()), Map.of());
      }
      ClientOptions cluster = passwordFile == null ? place.options(user) : place.options();
      return BackupProgram.run(
          // From storage format 6 on, the state holds the jar.
          words(place.machine().filter(jar -> Files.exists(Path.of(jar))), reaching(cluster)),
          passwordFile == null
              ? Map.of("RIALTO_TOKEN", cluster.credentials().token())
              : Map.of("RIALTO_BACKUP_PASSWORD", password()));
    } catch (IOException | IllegalArgumentException e) {
      String reason = e instanceof IOException fault ? Reason.of(fault) : e.getMessage();
      spec.commandLine().getErr().println("backup: " + reason);
      return ExitCodes.FAILED;
    }
  }

  /** In Base64: the environment's encoding depends on the locale. */
  private String password() throws IOException {
    return Base64.getEncoder()
        .encodeToString(PasswordOptions.in(passwordFile).getBytes(StandardCharsets.UTF_8));
  }

  private List<String> reaching(ClientOptions cluster) {
    List<String> words = new ArrayList<>();
    words.add("--endpoints=" + String.join(",", cluster.endpoints()));
    if (cluster.tls() != null) {
      words.add("--tls=" + cluster.tls());
    }
    if (passwordFile != null) {
      words.add("--log-in=" + user);
    }
    return words;
  }

  private List<String> words(Optional<String> known, List<String> cluster) {
    List<String> words = new ArrayList<>(List.of("backup", to.toString()));
    words.addAll(cluster);
    if (verify) {
      words.add("--verify");
    }
    if (forget) {
      words.add("--forget");
    }
    machine
        .path()
        .map(Path::toString)
        .or(() -> known)
        .ifPresent(jar -> words.add("--machine=" + jar));
    if (every != null) {
      words.add("--every=" + every);
    }
    if (keep != null) {
      words.add("--keep=" + keep);
    }
    if (json) {
      words.add("--json");
    }
    return words;
  }
}
