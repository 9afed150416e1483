package io.rialto.admin.backup;

import io.rialto.admin.ExitCodes;
import io.rialto.client.cli.ClusterPlace;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.PasswordOptions;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.S3Options;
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
      "Takes an online, incremental backup of the cluster. The backup contains every"
          + " command acknowledged so far. Only data that the directory does not have yet is"
          + " fetched, from a follower if possible, and it is replayed to verify it.",
      "Use ./rialto restore for point-in-time recovery. A backup contains every user's"
          + " data, so only administrators may take one if authentication is enabled."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the backup is complete and verified",
      "1:no cluster, no reachable node, verification failed, or the directory is not"
          + " writable; with --verify, the directory is damaged",
      "2:invalid options"
    })
public final class BackupVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "TO",
      description =
          "The backup directory, created if it does not exist, or s3://BUCKET/PREFIX. It may hold"
              + " earlier backups of this cluster.")
  private String to;

  @Option(
      names = "--every",
      paramLabel = "TIME",
      description =
          "Take a backup at this interval (such as 30m, 1h or 1d) until interrupted. The"
              + " nodes raise an alarm when the latest good backup is older than twice the"
              + " interval.")
  private String every;

  @Option(
      names = "--keep",
      paramLabel = "TIME",
      description =
          "Retention period (such as 12h or 7d). Any point in this period stays restorable;"
              + " older data is deleted.")
  private String keep;

  @Option(
      names = "--verify",
      description =
          "Instead of taking a backup, check every file in the directory, replay its log,"
              + " and print the restorable ranges. Needs no cluster and changes nothing.")
  private boolean verify;

  @Option(
      names = "--forget",
      description =
          "Instead of taking a backup, tell the nodes that this directory is no longer"
              + " used, so that they stop retaining log entries and raising alarms for it."
              + " Deletes nothing in the directory.")
  private boolean forget;

  @ArgGroup(exclusive = true)
  private ClusterPlace place = new ClusterPlace();

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "Use this user's stored login (default: the most recent login).")
  private String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "Log in before each backup as the --as user, with the password on the first line"
              + " of FILE. Use this for long runs: a stored login expires after 12 hours.")
  private Path passwordFile;

  @Mixin private MachineChoice machine;

  @Mixin private S3Options s3;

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
    List<String> words = new ArrayList<>(List.of("backup", to));
    words.addAll(s3.words());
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
