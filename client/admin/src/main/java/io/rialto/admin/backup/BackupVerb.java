package io.rialto.admin.backup;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.WorkerJvm;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.ClusterPlace;
import io.rialto.client.cli.IgnoresClusterVariables;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.PasswordOptions;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.S3Options;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.subprocess.BackupOptions;
import io.rialto.subprocess.ParsedOptions;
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
          + " data, so only administrators may take one if authentication is enabled.",
      "It asks a read replica first, then a follower, and the leader last, or first "
          + "during a dispute. It skips nodes of another cluster, and has a node that sends "
          + "damaged files scrub itself. It also checks the directory's checksums, with "
          + "--every once a day, and fetches damaged files again or reports the range as "
          + "lost. It moves other programs' files that are in its way to set-aside-*, and "
          + "never deletes them.",
      "Without hard links it temporarily needs space for two more copies of the state. "
          + "For a large state, raise its heap of 512 MB with RIALTO_JVM_OPTIONS=-Xmx2g; "
          + "-Djava.io.tmpdir=DIR there moves the temporary copies for S3 and --verify. In "
          + "S3, it reads back what it has uploaded, and the lock of a killed backup blocks "
          + "other hosts for up to five minutes."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the backup is complete and verified",
      "1:no cluster, no reachable node, verification failed, or the directory is not"
          + " writable; with --verify, the directory is damaged",
      "2:invalid options"
    })
@IgnoresClusterVariables(with = "--verify")
public final class BackupVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private BackupOptions options;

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

  @Override
  public Integer call() throws InterruptedException {
    if (passwordFile != null && user == null) {
      throw new ParameterException(spec.commandLine(), "--password-file needs --as USER");
    }
    try {
      if (options.verify) {
        return run(words(Optional.empty(), List.of()), Map.of());
      }
      ClientOptions cluster = passwordFile == null ? place.options(user) : place.options();
      return run(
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

  private int run(List<String> words, Map<String, String> environment)
      throws IOException, InterruptedException {
    return WorkerJvm.run(
        Programs.below(Checkout.root()).backup(words), environment, spec.commandLine().getErr());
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
    List<String> words = new ArrayList<>(List.of("backup"));
    words.addAll(s3.words());
    words.addAll(cluster);
    machine
        .path()
        .map(Path::toString)
        .or(() -> known)
        .ifPresent(jar -> words.add("--machine=" + jar));
    words.addAll(ParsedOptions.arguments(options));
    return words;
  }
}
