package io.rialto.node.recovery;

import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.backup.NewIncarnation;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity;
import io.rialto.node.main.ReplicaMachine;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.History;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * One recovery from one disk.
 *
 * @param at the last entry to keep; empty for all that the disk has
 * @param work a scratch directory, on the file system of the new directories
 * @param say takes lines for the operator
 */
record Recovery(
    NodeDisk disk, ReplicaMachine machine, OptionalLong at, Path work, Consumer<String> say) {

  /** Beside the new data directories; {@code cluster recover} and {@code cluster up} know it. */
  static final String JAR = "machine.jar";

  /**
   * Makes a data directory for each member, and returns the new cluster's id.
   *
   * @param clusterId that id, if the operator has chosen one
   */
  String into(Path to, List<String> members, Optional<String> clusterId) throws IOException {
    StoredReplica state = state();
    String former = disk.identity().map(Identity::clusterId).orElse("rialto");
    NewIncarnation drawn = NewIncarnation.of(former);
    // Two recoveries may differ in their state, from the same disk or another: they share no id.
    NewIncarnation next = new NewIncarnation(drawn.id(), clusterId.orElse(drawn.clusterId()));
    Path made = Files.createDirectory(work.resolve("made"));
    next.begin(members, state, made);
    Optional<Path> jar = machine.jar().map(MachineJar::path);
    // Unless the operator named one: the jar in force at the recovered entry.
    if (jar.isPresent()
        && jar.get().startsWith(work.toAbsolutePath().normalize())
        && Files.exists(work.resolve(JAR))) {
      jar = Optional.of(work.resolve(JAR));
    }
    if (jar.isPresent()) {
      Directories.sync(Files.copy(jar.get(), to.resolve(JAR)));
    }
    for (String member : members) {
      Files.move(made.resolve(member), to.resolve(member), StandardCopyOption.ATOMIC_MOVE);
    }
    Directories.sync(to);
    return next.clusterId();
  }

  private StoredReplica state() throws IOException {
    History history = disk.history();
    if (at.isEmpty() && !DiskChoice.isWhole(history)) {
      throw new IOException(
          "the last entries of "
              + disk.name()
              + " cannot be reached. Name another disk with --from, or the last entry to keep with"
              + " --at. Reachable log indexes: "
              + History.text(history.reachable()));
    }
    long index = at.orElse(history.lastIndex());
    history.base(index, index);
    if (at.isPresent()) {
      sayDropped(index);
    }
    int known = history.damage().size();
    RecoveredState recovered = new RecoveredState(history, disk.name(), work, say);
    boolean mayLeaveReplayToNodes = at.isEmpty() && !disk.markers().has(DataFile.DIVERGED);
    StoredReplica state =
        !machine.hasCode() && mayLeaveReplayToNodes
            ? recovered.withLog()
            : recovered.replayedTo(index, machine.blueprint());
    history.damage().stream().skip(known).forEach(say);
    return state;
  }

  private void sayDropped(long index) throws IOException {
    History history = disk.history();
    long last = history.lastIndex();
    if (index < last) {
      say.accept("dropping entries " + new Range(index + 1, last) + ", with these commands:");
      EntryText text = machine.text();
      AtomicLong count = new AtomicLong();
      history
          .log()
          .forEach(
              index + 1,
              last,
              stored -> {
                for (String command : text.commands(stored)) {
                  count.incrementAndGet();
                  say.accept("  " + command);
                }
              });
      say.accept("commands dropped: " + count + ". Their senders may have been answered");
    }
    long listed = history.log().reachFrom(index);
    if (listed < last || history.log().endsInDamage()) {
      say.accept(
          "entry "
              + (listed + 1)
              + " cannot be read: commands in unreadable entries are dropped too, and not listed");
    } else if (index == last) {
      say.accept("no entry is dropped");
    }
  }
}
