package io.rialto.node.backup;

import io.rialto.node.plugged.MachineOption;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupContents;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes data directories for a new life of a cluster out of a backup. */
@Command(name = "restore", mixinStandardHelpOptions = true, sortOptions = false)
final class RestoreCommand implements Callable<Integer> {
  /** What a restore works in; {@code cluster up} knows the name. */
  private static final String WORK = ".restore-";

  @Spec private CommandSpec spec;

  @Mixin private MachineOption machine;

  @Parameters(paramLabel = "FROM", description = "The backup's folder.")
  private Path from;

  @Option(
      names = "--at",
      paramLabel = "INDEX|TIME",
      split = ",",
      description = "The moment; the latest if there is none. Several only with --accounts.")
  private List<String> at = List.of();

  @Option(names = "--data", paramLabel = "DIR", description = "Make the nodes' directories here.")
  private Path data;

  @Option(
      names = "--accounts",
      paramLabel = "FILE",
      description = "Write every account at that moment instead.")
  private Path accounts;

  @Override
  public Integer call() {
    try {
      List<Moment> moments = moments();
      if (accounts != null) {
        writeAccounts(moments);
      } else {
        restore(moments.get(0));
      }
      return BackupMain.DONE;
    } catch (IOException | RuntimeException e) {
      if (e instanceof ParameterException bad) {
        throw bad;
      }
      spec.commandLine().getErr().println("restore: " + BackupMain.reason(e));
      return BackupMain.FAILED;
    }
  }

  private List<Moment> moments() {
    if ((data == null) == (accounts == null)) {
      throw new ParameterException(spec.commandLine(), "say either --data or --accounts");
    }
    if (at.size() > 1 && accounts == null) {
      throw new ParameterException(spec.commandLine(), "--data takes one moment");
    }
    try {
      return at.isEmpty()
          ? List.of(Moment.LATEST)
          : at.stream().map(text -> Moment.parse(text, ZoneId.systemDefault())).toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--at: " + e.getMessage(), e);
    }
  }

  private void restore(Moment moment) throws IOException {
    if (Files.exists(data) && !isEmpty(data)) {
      throw new IOException(data + " is not empty" + unfinishedIn(data));
    }
    Restoration restoration = new Restoration(new BackupFolder(from), machine.blueprint());
    BackupContents latest = restoration.latest();
    NewIncarnation life = NewIncarnation.of(latest.getClusterId());
    Files.createDirectories(data);
    Path work = Files.createTempDirectory(data, WORK);
    try {
      StoredReplica state =
          restoration.at(moment, work, found -> found.save(work.resolve("group")));
      life.begin(latest.getMembersList(), state, data);
      say(state, life, latest.getMembersList());
    } finally {
      Directories.deleteFully(work);
    }
  }

  private void say(StoredReplica state, NewIncarnation life, List<String> members) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        "restored "
            + Restoration.describe(state.index(), state.timeMillis())
            + ", proven by the hash chain");
    out.println(
        "cluster id "
            + life.clusterId()
            + ", data of "
            + String.join(", ", members)
            + " in "
            + data);
    out.flush();
  }

  private void writeAccounts(List<Moment> moments) throws IOException {
    Restoration restoration = new Restoration(new BackupFolder(from), machine.blueprint());
    Path work = Files.createTempDirectory(accounts.toAbsolutePath().getParent(), ".accounts-");
    // A state is written down before the log behind it has proven it.
    Path unproven = work.resolve("accounts");
    try {
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(unproven))) {
        for (Moment moment : moments) {
          restoration.at(
              moment,
              Files.createDirectories(work.resolve("moment")),
              state -> {
                Accounts.write(state, out);
                return null;
              });
        }
      }
      try (OutputStream out = Files.newOutputStream(accounts)) {
        Files.copy(unproven, out);
      }
    } finally {
      Directories.deleteFully(work);
    }
  }

  private static String unfinishedIn(Path directory) throws IOException {
    try (Stream<Path> inside = Files.list(directory)) {
      return inside.anyMatch(file -> file.getFileName().toString().startsWith(WORK))
          ? ": a restore into it has not finished. If none is running, delete it and restore again"
          : "";
    }
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> inside = Files.list(directory)) {
      return inside.findAny().isEmpty();
    }
  }
}
