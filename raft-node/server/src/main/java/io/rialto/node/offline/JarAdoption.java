package io.rialto.node.offline;

import com.google.protobuf.ByteString;
import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.offline.History.HaltingEntryException;
import io.rialto.node.offline.History.Replay;
import io.rialto.node.raft.jars.ApplyProgress;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.CheckpointMark;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a node may start with another jar than before. That matters in storage format 5,
 * whose rows hold no jar, so that the configured one replays the log. The replay is tried on a copy
 * first and compared with the recorded hashes: a jar that is refused leaves no trace.
 */
public final class JarAdoption {
  private static final Logger LOG = LoggerFactory.getLogger(JarAdoption.class);
  private static final String RECORD = DataFile.MACHINE_JAR.fileName();

  private final Path directory;
  private final HostedMachine machine;
  private final Code jar;

  /** The jar must not replay this directory's log. */
  public static final class RefusedJarException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedJarException(String message) {
      super(message + ". The data is unchanged (docs/operating/state-machines.md)");
    }
  }

  private JarAdoption(Path directory, HostedMachine machine) {
    this.directory = directory;
    this.machine = machine;
    this.jar = machine.code().orElseThrow();
  }

  /**
   * Checks the configured jar against a data directory that no node runs on, and records it there.
   *
   * @throws RefusedJarException if the node must not start with it
   */
  public static void require(Path directory, HostedMachine machine) throws IOException {
    new JarAdoption(directory, machine.with(Takeovers.in(directory))).adopt();
  }

  private void adopt() throws IOException {
    Path record = directory.resolve(RECORD);
    String before = Files.exists(record) ? Files.readString(record).strip() : "";
    String now = jar.digest() + versionSuffix();
    if (!before.equals(now) && (Identity.isUnused(directory) || fits(before))) {
      DurableFiles.write(record, now + "\n");
    }
  }

  private String versionSuffix() {
    return " version " + machine.mark().version();
  }

  /** False if the data is another state machine's, which the node refuses when it opens it. */
  private boolean fits(String before) throws IOException {
    try (Scratch work = Scratch.in(directory, "jar-trial-");
        ApplyProgress progress = new ApplyProgress(directory)) {
      Optional<NodeDisk> disk = NodeDisk.read(directory, work.path());
      if (disk.isEmpty()) {
        return true;
      }
      History history = disk.get().history();
      MachineMark rows = history.machine(work.path());
      if (!rows.name().equals(machine.mark().name())) {
        return false;
      }
      Checkpoint base = history.checkpoints().stream().findFirst().orElse(Checkpoint.EMPTY);
      if (base.index() > 0
          && !CheckpointMark.read(base.layOut(work.path()), StoredCode::digestIn).isEmpty()) {
        return true;
      }
      Tail tail = new Tail(disk.get().name(), base.index());
      history
          .log()
          .forEach(
              base.index() + 1,
              history.log().reachFrom(base.index()),
              stored -> EntryText.parsed(stored).ifPresent(one -> tail.add(stored.index(), one)));
      if (!tail.isStored && rows.version() > machine.mark().version()) {
        return false;
      }
      boolean wouldRun =
          tail.needsConfiguredJar || (!tail.isStored && base.index() > 0 && rows.version() > 0);
      if (wouldRun && machine.needsStoredJar()) {
        throw new RefusedJarException(
            "jar "
                + jar
                + " has API level 2, and this data stores no jar yet. Start the cluster with the jar before, and stop the node cleanly once it is ready");
      }
      if (tail.needsConfiguredJar) {
        if (progress.appliedIndex() > base.index() && history.reaches(progress.appliedIndex())) {
          tail.hashes.put(progress.appliedIndex(), ByteString.copyFrom(progress.hash()));
        }
        compare(history, tail.hashes, before, work.path());
        if (before.endsWith(versionSuffix()) && !progress.isStopped()) {
          throw sameVersion(before, base.index() + 1);
        }
      }
      return true;
    }
  }

  private void compare(
      History history, NavigableMap<Long, ByteString> hashes, String before, Path work)
      throws IOException {
    if (hashes.isEmpty()) {
      return;
    }
    AtomicLong differsAt = new AtomicLong();
    Consumer<AppliedMark> check =
        mark -> {
          ByteString recorded = hashes.get(mark.index());
          if (recorded != null && !recorded.equals(ByteString.copyFrom(mark.hash()))) {
            differsAt.compareAndSet(0, mark.index());
          }
        };
    long last = hashes.lastKey();
    try (Replay replay = history.replay(last, last, machine, work, check)) {
      check.accept(replay.state().applied());
    } catch (HaltingEntryException e) {
      throw answersDifferently(before, e.getMessage());
    }
    if (differsAt.get() != 0) {
      throw answersDifferently(
          before, "its hash after entry " + differsAt + " is not the recorded one");
    }
    LOG.info("jar {} gives the recorded hashes up to entry {}", jar, last);
  }

  private RefusedJarException answersDifferently(String before, String how) {
    return new RefusedJarException(
        "jar %s answers the log differently than the jar before%s: %s. Start the node with that jar"
                .formatted(jar, before.isEmpty() ? "" : ", " + Code.abbreviated(before), how)
            + "; once it has been ready and is stopped cleanly, any jar can follow it");
  }

  private RefusedJarException sameVersion(String before, long firstIndex) {
    return new RefusedJarException(
        ("jar %s would replay the log from entry %d on, which jar %s of the same version has"
                + " applied. Start the node with that jar. To replay with this one, which gives the"
                + " hashes that are recorded, delete %s")
            .formatted(jar, firstIndex, Code.abbreviated(before), directory.resolve(RECORD)));
  }

  /** What the log behind the stored rows says. */
  private static final class Tail {
    private final String nodeId;
    private final long baseIndex;
    private final Map<HashReport, String> firstReporters = new HashMap<>();

    /** This node's own, and those that two others agree on. */
    final NavigableMap<Long, ByteString> hashes = new TreeMap<>();

    boolean needsConfiguredJar;
    boolean isStored;

    Tail(String nodeId, long baseIndex) {
      this.nodeId = nodeId;
      this.baseIndex = baseIndex;
    }

    void add(long index, LogEntry entry) {
      isStored |= entry.getJarPart().getLast();
      needsConfiguredJar |= !isStored && !entry.hasJarPart();
      for (HashReport report : entry.getHashReportsList()) {
        if (report.getLogIndex() > baseIndex && report.getLogIndex() < index) {
          add(report);
        }
      }
    }

    private void add(HashReport report) {
      String first =
          firstReporters.computeIfAbsent(
              report.toBuilder().clearNodeId().build(), same -> report.getNodeId());
      if (report.getNodeId().equals(nodeId)) {
        hashes.put(report.getLogIndex(), report.getHash());
      } else if (!first.equals(report.getNodeId())) {
        hashes.putIfAbsent(report.getLogIndex(), report.getHash());
      }
    }
  }
}
