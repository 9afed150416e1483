package io.rialto.node.recovery;

import com.google.protobuf.ByteString;
import io.rialto.node.archive.RetentionText;
import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.offline.Checkpoint;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.History;
import io.rialto.node.offline.History.Replay;
import io.rialto.node.offline.Watchdog.RuleFailure;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.StateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Makes what every node of the new cluster starts with.
 *
 * @param nodeId under which the source node reported its hashes
 * @param work a scratch directory, where the result lies too
 * @param say takes lines for the operator
 */
record RecoveredState(History history, String nodeId, Path work, Consumer<String> say) {

  /**
   * One snapshot and no log. Entries are replayed here, once, so that all nodes start equal even if
   * the rules are not deterministic, and no old hash report can halt them.
   */
  StoredReplica replayedTo(long index, HostedMachine machine) throws IOException {
    Map<Long, ByteString> reported = reportedHashes(index);
    AtomicLong differsAt = new AtomicLong();
    Consumer<AppliedMark> check =
        mark -> {
          ByteString hash = reported.get(mark.index());
          if (hash != null && !hash.equals(ByteString.copyFrom(mark.hash()))) {
            differsAt.compareAndSet(0, mark.index());
          }
        };
    try (Replay replay = history.replay(index, index, machine, work, check)) {
      AppliedMark applied = replay.state().applied();
      check.accept(applied);
      if (applied.index() == 0) {
        throw new IOException("up to log index " + index + " the cluster held nothing");
      }
      StoredReplica saved = replay.state().save(work.resolve("group"));
      say.accept(
          "recovered log index "
              + index
              + " ("
              + Instant.ofEpochMilli(applied.logTimeMillis())
              + "): "
              + replay.origin());
      if (differsAt.get() > 0) {
        say.accept(
            "WARNING: after entry "
                + differsAt
                + " the replay has another hash than "
                + nodeId
                + " had, so some results differ from the replies that clients got. Either this is"
                + " not the jar that applied the log, or its rules are not deterministic");
      }
      try (StateView rows = replay.state().view()) {
        sayIfArchiving(rows);
        Optional<Code> inForce = StoredCode.in(rows);
        if (inForce.isPresent()) {
          Files.write(work.resolve(Recovery.JAR), inForce.get().bytes());
        }
      }
      tryTick(replay.state().view(), machine, index);
      return saved;
    }
  }

  private void sayIfArchiving(StateReader rows) {
    RetentionText.of(ArchiveState.in(rows), Retention.in(rows)).ifPresent(say);
    if (ArchiveState.in(rows).afterMillis() > 0) {
      say.accept("the new cluster writes nothing to the archive until you run `archive set`");
    }
  }

  /** What the source node reported into the log of the entries that may be replayed. */
  private Map<Long, ByteString> reportedHashes(long index) throws IOException {
    Map<Long, ByteString> hashes = new HashMap<>();
    history
        .log()
        .forEach(
            history.base(index, index).index(),
            history.lastIndex(),
            stored ->
                EntryText.parsed(stored).stream()
                    .flatMap(entry -> entry.getHashReportsList().stream())
                    .filter(report -> report.getNodeId().equals(nodeId))
                    .forEach(report -> hashes.put(report.getLogIndex(), report.getHash())));
    return hashes;
  }

  /** A rule that fails as time passes would halt the new cluster at its first tick. */
  private void tryTick(StateView rows, HostedMachine machine, long index) throws IOException {
    Entry tick =
        new Entry(
            index + 1, rows.applied().term(), "", System.currentTimeMillis(), List.of(), List.of());
    try {
      History.WATCHDOG.run(
          () -> {
            try (rows) {
              return new Chassis(rows, machine).apply(tick, false);
            }
          },
          () -> 0);
    } catch (RuleFailure failure) {
      say.accept(
          "WARNING: this state fails at the next tick: "
              + failure.getMessage()
              + ". The new cluster will halt unless its state machine is fixed. Otherwise recover"
              + " --at an index before the command that stored the cause");
    }
  }

  /** Without the state machine's code: the disk's newest rows, and the log since for the nodes. */
  StoredReplica withLog() throws IOException {
    long last = history.lastIndex();
    Checkpoint base = history.base(last, last);
    Path group = work.resolve("group");
    StoredReplica.writeTermWithoutVote(group, history.lastTerm());
    if (base.index() > 0) {
      try (StateStore rows = base.open(work)) {
        new SnapshotDirectory(DataFile.SNAPSHOTS.inGroup(group))
            .create(base.term(), base.index(), rows::checkpoint);
      }
    }
    history.log().copy(base.index() == 0 ? 0 : base.index() + 1, last, DataFile.LOG.inGroup(group));
    say.accept(
        "recovered log index "
            + last
            + ": "
            + base.name()
            + (base.index() == last
                ? ""
                : "; each node must replay entries " + new Range(base.index() + 1, last)));
    return new StoredReplica(group, List.of(), history.lastTerm(), last, 0);
  }
}
