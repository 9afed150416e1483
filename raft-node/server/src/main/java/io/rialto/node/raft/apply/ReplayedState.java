package io.rialto.node.raft.apply;

import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.SegmentScan;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The machine away from any node: a checkpoint, and the log behind it applied as a node applies it.
 *
 * <p>Nodes report their hashes into the log. Where such a report is what this state had after the
 * same entry, everything up to that entry is proven to be what that node had. For one thread.
 */
public final class ReplayedState implements AutoCloseable {
  private final MachineState state;
  private final EntryDecoder decoder;
  private final HashHistory hashes = new HashHistory();

  /** The last entry that was passed, the engine's own too. */
  private long index;

  private long term;
  private long provenIndex;

  /** Which entries are still wanted. */
  @FunctionalInterface
  public interface Wish {
    /**
     * Asked for each entry in turn, until it says no.
     *
     * @param logTimeMillis log time after that entry
     */
    boolean wants(long index, long logTimeMillis);
  }

  private ReplayedState(MachineState state, EntryDecoder decoder, StoredSnapshot checkpoint) {
    this.state = state;
    this.decoder = decoder;
    this.index = checkpoint.index();
    this.term = checkpoint.term();
    hashes.add(state.applied().index(), state.applied().hash());
  }

  /**
   * Opens a checkpoint, each of whose blocks is read first.
   *
   * @param work an empty directory, where the state lives meanwhile
   * @param checkpoint with the checkpoint's files, on the same file system; they stay as they are
   * @param term of the entry after which it was taken
   * @param index of that entry
   * @throws io.rialto.node.store.SnapshotDamagedException if a block is damaged
   */
  public static ReplayedState open(
      HostedMachine machine, Path work, Path checkpoint, long term, long index) throws IOException {
    List<Path> files;
    try (Stream<Path> inside = Files.list(checkpoint)) {
      files = inside.sorted().toList();
    }
    StoredSnapshot snapshot = new StoredSnapshot(term, index, checkpoint, files);
    MachineState state =
        MachineState.open(
            new LiveDirectory(work), snapshot, StoreOptions.standard(), machine, failure -> {});
    return new ReplayedState(state, new EntryDecoder(machine), snapshot);
  }

  /**
   * Applies entries as long as they are wanted.
   *
   * @param log a directory of files of the Raft log
   * @param last the log is known to go up to this entry; what lies behind it is not applied
   * @throws IOException also if the log is damaged, or lacks an entry that may be wanted
   */
  public void replay(Path log, long last, Wish wanted) throws IOException {
    replay(LogSegment.in(log), last, wanted);
  }

  /** The same with chosen files of the log, in order. They may overlap. */
  public void replay(List<LogSegment> log, long last, Wish wanted) throws IOException {
    Wish wish = (next, time) -> next <= last && wanted.wants(next, time);
    for (LogSegment segment : log) {
      if (segment.end() <= index) {
        continue;
      }
      if (!wish.wants(index + 1, state.applied().logTimeMillis())) {
        return;
      }
      if (segment.start() > index + 1) {
        throw missingUpTo(segment.start() - 1);
      }
      if (!replay(segment, wish)) {
        return;
      }
    }
    if (wish.wants(index + 1, state.applied().logTimeMillis())) {
      throw missingUpTo(last);
    }
  }

  private IOException missingUpTo(long last) {
    return new IOException("the log from entry " + (index + 1) + " to " + last + " is missing");
  }

  private boolean replay(LogSegment segment, Wish wish) throws IOException {
    boolean[] wanted = {true};
    SegmentScan scan =
        SegmentScan.read(
            Files.readAllBytes(segment.file()),
            segment.start(),
            (entry, begin, end) -> wanted[0] = wanted[0] && pass(entry, wish));
    if (scan.fault() != null || scan.lastIndex() != segment.end()) {
      String fault = scan.fault() == null ? "it ends too early" : scan.fault();
      throw new IOException(segment.file() + " is damaged at byte " + scan.end() + ": " + fault);
    }
    return wanted[0];
  }

  private boolean pass(LogEntryProto logged, Wish wish) throws IOException {
    if (logged.getIndex() <= index) {
      return true;
    }
    LogEntry entry =
        logged.hasStateMachineLogEntry()
            ? LogEntry.parseFrom(
                logged.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
            : null;
    long before = state.applied().logTimeMillis();
    long after = entry == null ? before : Math.max(before, entry.getStampMillis());
    if (!wish.wants(logged.getIndex(), after)) {
      return false;
    }
    if (entry != null && logged.getIndex() > state.applied().index()) {
      entry.getHashReportsList().forEach(this::compare);
      hashes.add(
          logged.getIndex(),
          state.apply(decoder.decode(logged.getIndex(), logged.getTerm(), entry), false).hash());
    }
    index = logged.getIndex();
    term = logged.getTerm();
    return true;
  }

  private void compare(HashReport report) {
    byte[] own = hashes.at(report.getLogIndex());
    if (own != null && Arrays.equals(own, report.getHash().toByteArray())) {
      provenIndex = Math.max(provenIndex, report.getLogIndex());
    }
  }

  /** The last entry that was passed. */
  public long index() {
    return index;
  }

  /** The machine's last entry, and the hash chain's value there. */
  public AppliedMark applied() {
    return state.applied();
  }

  /** Up to this entry a report in the log confirms the state; 0 if none has so far. */
  public long provenIndex() {
    return provenIndex;
  }

  /** The rows as they are now. */
  public StateView view() {
    return state.view();
  }

  /**
   * Writes the state down as that of a node that has stopped after this entry, and has voted for
   * nobody since.
   *
   * @param group does not exist yet; on the same file system as the state
   */
  public StoredReplica save(Path group) throws IOException {
    StoredReplica.writeTermWithoutVote(group, term);
    state.snapshot(new SnapshotDirectory(DataFile.SNAPSHOTS.inGroup(group)), term, index);
    return new StoredReplica(group, List.of(), term, index, state.applied().logTimeMillis());
  }

  @Override
  public void close() {
    state.close();
  }
}
