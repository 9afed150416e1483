package io.rialto.node.backup;

import io.rialto.client.cli.S3Options;
import io.rialto.files.DurableFiles;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.archive.RetentionText;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.main.MachineOption;
import io.rialto.node.offline.History;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.store.Directories;
import io.rialto.node.store.PrivateFiles;
import io.rialto.subprocess.RestoreOptions;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Makes data directories for a new life of a cluster out of a backup. */
@Command(name = "restore", mixinStandardHelpOptions = true, sortOptions = false)
final class RestoreCommand implements Callable<Integer> {
  /** The entries that {@code restore --try-upgrade} applies after that of the upgrade. */
  private static final int UPGRADE_TRIAL_ENTRIES_MAX = 100_000;

  @Spec private CommandSpec spec;

  @Mixin private MachineOption machine;

  @Mixin private RestoreOptions options;

  @Mixin private S3Options s3;

  @Option(
      names = "--next",
      hidden = true,
      description = "The command to print for starting the restored cluster.")
  private String next;

  private BackupPlace place;

  @Override
  public Integer call() {
    List<Moment> moments = moments();
    try (BackupPlace opened = BackupPlace.open(spec, options.from, s3)) {
      place = opened;
      if (options.accounts != null) {
        writeAccounts(moments);
      } else if (options.trialJar != null) {
        tryUpgrade(moments.get(0));
      } else {
        restore(moments.get(0));
      }
      return BackupMain.DONE;
    } catch (IOException | RuntimeException e) {
      if (e instanceof ParameterException bad) {
        throw bad;
      }
      remark(BackupMain.reason(e, workedOn()));
      return BackupMain.FAILED;
    }
  }

  private Path workedOn() {
    if (options.trialJar != null) {
      return Path.of(System.getProperty("java.io.tmpdir"));
    }
    return options.data == null ? options.accounts : options.data;
  }

  private List<Moment> moments() {
    if (Stream.<Object>of(options.data, options.accounts, options.trialJar)
            .filter(Objects::nonNull)
            .count()
        != 1) {
      throw new ParameterException(
          spec.commandLine(), "specify either --data, --accounts or --try-upgrade");
    }
    List<Moment> moments;
    try {
      moments =
          options.at == null ? List.of() : Moment.parseAll(options.at, ZoneId.systemDefault());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--at: " + e.getMessage(), e);
    }
    if (moments.size() > 1 && options.accounts == null) {
      String option = options.data == null ? "--try-upgrade" : "--data";
      throw new ParameterException(spec.commandLine(), option + " accepts only one value for --at");
    }
    return moments.isEmpty() ? List.of(Moment.LATEST) : moments;
  }

  private void remark(String text) {
    spec.commandLine().getErr().println("restore: " + (place == null ? text : place.named(text)));
  }

  private void restore(Moment moment) throws IOException {
    RestoreTarget target = new RestoreTarget(options.data);
    Restoration restoration = new Restoration(place.toRead(), machine.blueprint(), this::remark);
    RestoreTarget.Restored restored = target.fill(restoration, moment);
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        "restored "
            + Restoration.describe(restored.state().index(), restored.state().timeMillis())
            + ", proven by the hash chain");
    out.println(
        "cluster id "
            + restored.clusterId()
            + ", data of "
            + String.join(", ", restoration.latest().getMembersList())
            + " in "
            + options.data);
    ArchiveState archive = restored.archive();
    RetentionText.of(archive, restored.retention()).ifPresent(out::println);
    if (archive.archivedUpTo() > 0) {
      out.println(
          "the audit log up to log index "
              + archive.archivedUpTo()
              + " is in "
              + archive.stores().get(archive.currentStore()).url()
              + ": the nodes need access to it, or `archive set` with the place that it has moved to");
    }
    if (archive.afterMillis() > 0) {
      out.println(
          "the archive belongs to the cluster that was backed up. Once the nodes run, `archive set` resumes archiving; in a drill, run `archive off`");
    }
    if (restored.hasAuthentication()) {
      out.println(
          "authentication is enabled, and a backup holds no certificates: start the nodes with TLS,"
              + " or passwords travel in plain text");
    }
    if (next != null) {
      out.println(
          "Next: "
              + next
              + (restored.hasAuthentication() ? " --secure" : "")
              + ", or docs/operating/backup.md for nodes on other hosts");
    }
    out.flush();
  }

  private void tryUpgrade(Moment moment) throws IOException {
    Plugged jar;
    try {
      jar = Plugged.of(MachineJar.load(options.trialJar));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--try-upgrade: " + e.getMessage(), e);
    }
    Restoration restoration = new Restoration(place.toRead(), machine.blueprint(), this::remark);
    PrintWriter out = spec.commandLine().getOut();
    new UpgradeTrial(jar, History.WATCHDOG, UPGRADE_TRIAL_ENTRIES_MAX, out)
        .run(restoration, moment, workedOn());
  }

  private void writeAccounts(List<Moment> moments) throws IOException {
    Restoration restoration = new Restoration(place.toRead(), machine.blueprint(), this::remark);
    Path work =
        Files.createTempDirectory(options.accounts.toAbsolutePath().getParent(), ".accounts-");
    // A state is written down before the log behind it has proven it.
    Path unproven = work.resolve("accounts");
    try {
      try (OutputStream out = new BufferedOutputStream(PrivateFiles.create(unproven))) {
        for (Moment moment : moments) {
          restoration.at(
              moment,
              work.resolve("moment"),
              state -> {
                Accounts.write(state, out);
                return null;
              });
        }
      }
      if (Files.exists(options.accounts, LinkOption.NOFOLLOW_LINKS)) {
        // It may be a pipe or a link, and it keeps its mode.
        try (OutputStream out = Files.newOutputStream(options.accounts)) {
          Files.copy(unproven, out);
        }
      } else {
        DurableFiles.move(unproven, options.accounts);
      }
    } finally {
      Directories.deleteFully(work);
    }
  }
}
