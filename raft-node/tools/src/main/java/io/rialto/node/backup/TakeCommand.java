package io.rialto.node.backup;

import io.rialto.client.cli.S3Options;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.node.main.MachineOption;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupTakenRequest;
import io.rialto.subprocess.BackupOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Takes backups of a running cluster, one or one after the other, or checks a folder. */
@Command(name = "backup", mixinStandardHelpOptions = true, sortOptions = false)
final class TakeCommand implements Callable<Integer> {
  /** How long a backup service trusts a file that it has checked and that looks unchanged. */
  private static final int BACKUP_RECHECK_HOURS = 24;

  private static final Logger LOG = LoggerFactory.getLogger(TakeCommand.class);

  /** What an administrator's log-in is handed over in; arguments are for all to see. */
  private static final String TOKEN = "RIALTO_TOKEN";

  /** The same for the password of {@code --log-in}: UTF-8, in Base64. */
  private static final String PASSWORD = "RIALTO_BACKUP_PASSWORD";

  @Spec private CommandSpec spec;

  @Mixin private MachineOption machine;

  @Mixin private BackupOptions options;

  @Mixin private S3Options s3;

  @Option(names = "--endpoints", split = ",", paramLabel = "HOST:PORT")
  private List<String> endpoints;

  @Option(names = "--tls", paramLabel = "DIR")
  private Path tls;

  @Option(names = "--log-in", paramLabel = "USER")
  private String user;

  private final Map<String, String> environment;
  private BackupPlace place;
  private FileChecks checks = new FileChecks();
  private long checksNanos = System.nanoTime();

  TakeCommand() {
    this(System.getenv());
  }

  TakeCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  private enum Outcome {
    TAKEN,
    FAILED,
    /** No later attempt can succeed. */
    HOPELESS
  }

  @Override
  public Integer call() throws InterruptedException {
    Duration interval = BackupMain.duration(spec, "--every", options.every);
    Duration kept = BackupMain.duration(spec, "--keep", options.keep);
    if ((options.verify && options.forget)
        || ((options.verify || options.forget)
            && (options.every != null || options.keep != null))) {
      throw new ParameterException(
          spec.commandLine(),
          "--verify and --forget take no backup: they cannot be combined with each other,"
              + " --every or --keep");
    }
    if (!options.verify && endpoints == null) {
      throw new ParameterException(spec.commandLine(), "--endpoints is missing");
    }
    try (BackupPlace opened = BackupPlace.open(spec, options.to, s3)) {
      place = opened;
      if (!options.verify && !options.forget) {
        return takeAll(interval, kept);
      }
      return (options.verify ? verify() : forget()) ? BackupMain.DONE : BackupMain.FAILED;
    } catch (ParameterException usage) {
      throw usage;
    } catch (IOException | RuntimeException e) {
      remark(BackupMain.reason(e));
      return BackupMain.FAILED;
    }
  }

  private void remark(String text) {
    spec.commandLine().getErr().println("backup: " + (place == null ? text : place.named(text)));
  }

  private boolean verify() throws IOException {
    Path work = Files.createTempDirectory("rialto-verify-");
    try {
      FolderCheck check =
          FolderCheck.of(place.toRead(), machine.blueprint(), work.resolve("replay"));
      StringWriter report = new StringWriter();
      if (options.json) {
        CheckReport.json(check, new PrintWriter(report));
      } else {
        CheckReport.text(check, new PrintWriter(report));
      }
      spec.commandLine().getOut().print(place.named(report.toString()));
      spec.commandLine().getOut().flush();
      return check.findings().isEmpty();
    } finally {
      Directories.deleteFully(work);
    }
  }

  private boolean forget() throws IOException {
    try (Nodes nodes = nodes()) {
      nodes.logIn();
      BackupTakenRequest request = place.mark().setForget(true).build();
      Map<String, String> deaf = nodes.tell(request);
      if (!deaf.isEmpty()) {
        remark(
            deaf.entrySet().stream()
                    .map(node -> node.getKey() + " (" + node.getValue() + ")")
                    .collect(Collectors.joining(", "))
                + " did not take it: repeat this as an administrator when all nodes are up");
      } else if (!options.json) {
        spec.commandLine()
            .getOut()
            .println(
                "the nodes keep no log and raise no alarm for "
                    + request.getFolder()
                    + ". If `cluster status` still has an alarm, it names another path");
      }
      return deaf.isEmpty();
    }
  }

  private Nodes nodes() {
    ClientOptions cluster = ClientOptions.of(endpoints).withTls(tls);
    byte[] password = Base64.getDecoder().decode(environment.getOrDefault(PASSWORD, ""));
    return new Nodes(
        user == null
            ? cluster.withToken(environment.getOrDefault(TOKEN, ""))
            : cluster.withLogIn(user, new String(password, StandardCharsets.UTF_8)));
  }

  private int takeAll(Duration interval, Duration kept) throws InterruptedException {
    while (true) {
      long begun = System.nanoTime();
      Outcome outcome = take(interval == null ? Duration.ZERO : interval, kept);
      boolean good = outcome == Outcome.TAKEN;
      if (interval == null || outcome == Outcome.HOPELESS) {
        return good ? BackupMain.DONE : BackupMain.FAILED;
      }
      if (!good || begun - checksNanos > TimeUnit.HOURS.toNanos(BACKUP_RECHECK_HOURS)) {
        checks = new FileChecks();
        checksNanos = begun;
      }
      long pause = interval.toNanos() - (System.nanoTime() - begun);
      TimeUnit.NANOSECONDS.sleep(good ? pause : Math.min(pause, BackupMain.AGAIN.toNanos()));
    }
  }

  private Outcome take(Duration interval, Duration kept) {
    try (Nodes nodes = nodes()) {
      return take(nodes, place.mark().setEveryMillis(interval.toMillis()), kept);
    } catch (IOException | RuntimeException e) {
      failed(BackupMain.reason(e));
      return Outcome.FAILED;
    }
  }

  private Outcome take(Nodes nodes, BackupTakenRequest.Builder mark, Duration kept)
      throws IOException {
    Backup.Taken taken;
    try {
      taken =
          new Backup(
                  place.toWrite(),
                  machine.blueprint(),
                  nodes,
                  checks,
                  Clock.systemUTC(),
                  this::remark)
              .take(kept);
    } catch (IOException | RuntimeException e) {
      failed(BackupMain.reason(e, place.toWrite().root()));
      if (mark.getEveryMillis() == 0) {
        return Outcome.FAILED;
      }
      if (e instanceof Backup.NotLoggedInException && !nodes.hasLoggedIn()) {
        remark(
            "stopping, since this login cannot be renewed. With --as USER --password-file FILE, or"
                + " a client certificate in --tls, each backup logs in by itself");
        return Outcome.HOPELESS;
      }
      announceFailure(nodes, mark.build());
      return Outcome.FAILED;
    }
    Map<String, String> deaf =
        nodes.tell(
            mark.setLastLogIndex(taken.record().getContents().getLastLogIndex())
                .setTimeMillis(taken.record().getTakenMillis())
                .setPreviousTimeMillis(taken.previousMillis())
                .build());
    if (!deaf.isEmpty()) {
      remark(
          "the backup is complete, but "
              + String.join(", ", deaf.keySet())
              + " could not be told of it, and may keep more log until the next one");
    }
    nodes.others().forEach(other -> remark("skipped the nodes of another cluster (" + other + ")"));
    say(taken);
    return Outcome.TAKEN;
  }

  private void failed(String reason) {
    remark(Instant.now() + ": none was taken: " + reason);
  }

  /** Otherwise the nodes would never learn of a schedule whose first backup fails. */
  private static void announceFailure(Nodes nodes, BackupTakenRequest schedule) {
    try {
      nodes.logIn();
      nodes.tell(schedule);
    } catch (IOException unreachable) {
      LOG.debug("the nodes were not told that a scheduled backup has failed", unreachable);
    }
  }

  private void say(Backup.Taken taken) {
    BackupContents contents = taken.record().getContents();
    String hash = HexFormat.of().formatHex(contents.getHash().toByteArray());
    PrintWriter out = spec.commandLine().getOut();
    if (options.json) {
      out.printf(
          Locale.ROOT,
          "{\"logIndex\":%d,\"logTimeMillis\":%d,\"hash\":\"%s\",\"node\":\"%s\","
              + "\"checkpointLogIndex\":%d,\"bytes\":%d,\"lost\":%s,\"disputed\":%b}%n",
          contents.getLastLogIndex(),
          contents.getLogTimeMillis(),
          hash,
          contents.getNodeId(),
          contents.getCheckpoint().getLogIndex(),
          taken.bytes(),
          taken.lost().json(),
          !taken.record().getDispute().isEmpty());
    } else {
      out.printf(
          Locale.ROOT,
          "backed up to %s from %s, %d bytes; replayed, with hash %s%n",
          Restoration.describe(contents.getLastLogIndex(), contents.getLogTimeMillis()),
          contents.getNodeId(),
          taken.bytes(),
          hash.substring(0, 16));
    }
    out.flush();
  }
}
