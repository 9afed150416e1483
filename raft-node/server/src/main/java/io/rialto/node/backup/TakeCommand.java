package io.rialto.node.backup;

import io.rialto.node.plugged.MachineOption;
import io.rialto.proto.cluster.BackupContents;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Takes backups of a running cluster, one or one after the other. */
@Command(name = "backup", mixinStandardHelpOptions = true, sortOptions = false)
final class TakeCommand implements Callable<Integer> {
  /** What an administrator's log-in is handed over in; arguments are for all to see. */
  private static final String TOKEN = "RIALTO_TOKEN";

  @Spec private CommandSpec spec;

  @Mixin private MachineOption machine;

  @Parameters(paramLabel = "TO", description = "The backup's folder.")
  private Path to;

  @Option(names = "--endpoints", split = ",", required = true, paramLabel = "HOST:PORT")
  private List<String> endpoints;

  @Option(names = "--tls", paramLabel = "DIR")
  private Path tls;

  @Option(names = "--every", paramLabel = "DURATION")
  private String every;

  @Option(names = "--keep", paramLabel = "DURATION")
  private String keep;

  @Option(names = "--json")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter error = spec.commandLine().getErr();
    Duration interval = BackupMain.duration(spec, "--every", every);
    Duration kept = BackupMain.duration(spec, "--keep", keep);
    while (true) {
      long begun = System.nanoTime();
      boolean good = take(interval == null ? Duration.ZERO : interval, kept, error);
      if (interval == null) {
        return good ? BackupMain.DONE : BackupMain.FAILED;
      }
      long pause = interval.toNanos() - (System.nanoTime() - begun);
      TimeUnit.NANOSECONDS.sleep(good ? pause : Math.min(pause, BackupMain.AGAIN.toNanos()));
    }
  }

  private boolean take(Duration interval, Duration kept, PrintWriter error) {
    try (Nodes nodes = new Nodes(endpoints, tls, System.getenv(TOKEN))) {
      Backup backup =
          new Backup(
              new BackupFolder(to),
              machine.blueprint(),
              nodes,
              remark -> error.println("backup: " + remark));
      say(backup.take(interval, kept));
      return true;
    } catch (IOException | RuntimeException e) {
      error.println("backup: " + Instant.now() + ": none was taken: " + BackupMain.reason(e));
      return false;
    }
  }

  private void say(Backup.Taken taken) {
    BackupContents contents = taken.record().getContents();
    String hash = HexFormat.of().formatHex(contents.getHash().toByteArray());
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.printf(
          Locale.ROOT,
          "{\"logIndex\":%d,\"logTimeMillis\":%d,\"hash\":\"%s\",\"node\":\"%s\","
              + "\"checkpointLogIndex\":%d,\"bytes\":%d}%n",
          contents.getLastLogIndex(),
          contents.getLogTimeMillis(),
          hash,
          contents.getNodeId(),
          contents.getCheckpoint().getLogIndex(),
          taken.bytes());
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
