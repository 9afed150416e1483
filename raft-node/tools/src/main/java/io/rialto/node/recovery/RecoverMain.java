package io.rialto.node.recovery;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.NodeFiles;
import io.rialto.node.main.ReplicaMachine;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.History;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.offline.Scratch;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.ratis.StoredLog;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.store.PrivateFiles;
import io.rialto.node.store.StoreException;
import io.rialto.node.worker.Worker;
import io.rialto.subprocess.RecoverOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Makes data directories for a new life of a cluster from the best one that is left. The new life
 * has another cluster id: a node of before, should its disk be found later, is no member of it.
 */
@Command(name = "recover")
public final class RecoverMain implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int FAILED = 1;

  /** What a recovery works in; {@code cluster up} knows the name. */
  private static final String WORK = ".recover-";

  @Spec private CommandSpec spec;

  @Mixin private RecoverOptions options;

  /** The directories of a local cluster, which the launcher adds if {@code --from} is absent. */
  @Parameters private List<Path> further = List.of();

  @Option(
      names = "--cluster-id",
      paramLabel = "NAME",
      description = "The cluster's new id (default: the old one with -life- and a random suffix).")
  private String clusterId;

  @Option(names = "--machine", paramLabel = "JAR", description = "A custom state machine.")
  private String machine;

  @Option(
      names = "--copy",
      description = "The directories are copies, so a majority may be intact.")
  private boolean isCopy;

  public static void main(String[] arguments) {
    Worker.run(new RecoverMain(), arguments);
  }

  @Override
  public Integer call() {
    try {
      requireEmptyTarget();
      try (Scratch work = Scratch.in(PrivateFiles.createDirectory(options.to), WORK)) {
        recover(work.path());
      }
      return DONE;
    } catch (AccessDeniedException denied) {
      return fail("permission denied: " + denied.getFile());
    } catch (IOException
        | UncheckedIOException
        | StoreException
        | IllegalStateException
        | IllegalArgumentException e) {
      return fail(Reasons.of(e));
    }
  }

  private List<Path> sources() {
    return Stream.concat(options.from.stream(), further.stream()).toList();
  }

  private int fail(String why) {
    spec.commandLine().getErr().println("recover: " + why);
    spec.commandLine().getErr().flush();
    return FAILED;
  }

  private void requireEmptyTarget() throws IOException {
    if (!new NodeFiles(options.to).isEmpty()) {
      throw new IOException(options.to + " is not empty: name a new directory with --to");
    }
    Path existing = options.to.toAbsolutePath().normalize();
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    for (Path source : sources()) {
      if (Files.exists(source) && existing.toRealPath().startsWith(source.toRealPath())) {
        throw new IOException(options.to + " is inside " + source + ", which must stay as it is");
      }
    }
  }

  private void recover(Path work) throws IOException {
    DiskChoice choice = new DiskChoice(read(work), sources().size() == 1);
    NodeDisk best = choice.best();
    List<String> members = choice.members(best);
    if (options.at == null && !isCopy) {
      choice.requireLoss(members);
    }
    ReplicaMachine code = ReplicaMachine.of(best.history(), work, machine);
    OptionalLong last = options.at == null ? OptionalLong.empty() : OptionalLong.of(options.at);
    String next =
        new Recovery(best, code, last, work, this::say)
            .into(options.to, members, Optional.ofNullable(clusterId));
    if (isCopy) {
      members.forEach(
          member ->
              DirectoryMark.ofCopiedCluster(options.to.resolve(member))
                  .set("from " + best.directory()));
      if (!choice.hasMajority(members)) {
        say(
            "WARNING: the copy has no intact majority of "
                + String.join(", ", members)
                + ", so it may lack acknowledged commands");
      }
    }
    say(
        "all nodes go on from "
            + best.name()
            + "'s data. Whatever was acknowledged after that entry is missing");
    if (choice.disks().stream().anyMatch(disk -> disk.markers().has(DataFile.DISPUTED))) {
      say(
          "WARNING: the state hashes were disputed, so the state of "
              + best.name()
              + " may not be the one that answered the clients; see"
              + " docs/operating/runbook.md#state-hashes-differ");
    }
    if (!code.hasCode()) {
      say("the nodes need --machine with the jar of " + code.mark());
    }
    say("cluster id " + next + ", data of " + String.join(", ", members) + " in " + options.to);
  }

  /** Says what each directory holds, and returns those that hold something. */
  private List<NodeDisk> read(Path work) throws IOException {
    List<NodeDisk> disks = new ArrayList<>();
    for (Path directory :
        sources().stream().flatMap(RecoverMain::withSetAside).distinct().toList()) {
      try {
        Optional<NodeDisk> disk = NodeDisk.read(directory, work);
        if (disk.isPresent()) {
          describe(disk.get(), work);
          disks.add(disk.get());
        } else {
          say(directory + ": holds no node's data");
        }
      } catch (NodeDisk.InUseException | AccessDeniedException mayBeTheBest) {
        throw mayBeTheBest;
      } catch (IOException unreadable) {
        say(directory + ": " + Reasons.of(unreadable));
      }
    }
    return disks;
  }

  /** A node in a rebuild has only part of the log, and its old files may have more. */
  private static Stream<Path> withSetAside(Path directory) {
    return Stream.concat(Stream.of(directory), RestartRepair.setAside(directory).stream());
  }

  private void describe(NodeDisk disk, Path work) throws IOException {
    History history = disk.history();
    long last = history.lastIndex();
    say(
        disk.name()
            + ": log index "
            + last
            + " of term "
            + history.lastTerm()
            + lastTime(history, work).map(stamp -> ", " + stamp).orElse(""));
    disk.markers().notes().forEach((label, text) -> say("  " + label + ": " + text));
    history.damage().forEach(fault -> say("  " + fault));
  }

  /** Operators compare it with a backup's. A damaged or purged log may end long before the rows. */
  private static Optional<Instant> lastTime(History history, Path work) throws IOException {
    Optional<Instant> ofRows =
        history.log().lastIndex() < history.lastIndex()
            ? history.headers(work).values().stream()
                .map(header -> Instant.ofEpochMilli(header.applied().logTimeMillis()))
                .max(Comparator.naturalOrder())
            : Optional.empty();
    return ofRows.isPresent() ? ofRows : lastStamp(history.log());
  }

  /** Each election adds an entry without a time, so the search goes back until it finds one. */
  private static Optional<Instant> lastStamp(StoredLog log) throws IOException {
    List<Instant> stamps = new ArrayList<>();
    for (long back = 1; stamps.isEmpty() && back <= 2 * log.lastIndex(); back *= 2) {
      log.forEach(
          log.lastIndex() - back,
          log.lastIndex(),
          stored ->
              EntryText.parsed(stored)
                  .ifPresent(entry -> stamps.add(Instant.ofEpochMilli(entry.getStampMillis()))));
    }
    return stamps.stream().reduce((earlier, later) -> later);
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
