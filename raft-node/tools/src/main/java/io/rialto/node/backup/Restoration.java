package io.rialto.node.backup;

import com.google.common.collect.Lists;
import io.rialto.node.backup.Inventory.Chain;
import io.rialto.node.backup.Verification.Use;
import io.rialto.node.clock.ClockLimits;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Brings back the state of exactly one point that a folder's backups hold, and proves it: the log
 * is applied on until the hash chain meets a value that a node has reported, which no other state
 * at that point leads to.
 */
final class Restoration {
  /** No log is this long, and any time since 2001 is as many seconds after 1970. */
  private static final long LIKE_A_TIME = 1_000_000_000;

  private final Inventory inventory;
  private final HostedMachine machine;
  private final LogClock clock;
  private final Consumer<String> remarks;

  /**
   * Reads a folder's records.
   *
   * @param remarks for people: damage that does not prevent the restore
   */
  Restoration(BackupFolder folder, HostedMachine machine, Consumer<String> remarks)
      throws IOException {
    this.inventory = Inventory.of(folder, new FileChecks());
    this.machine = machine;
    this.remarks = remarks;
    if (inventory.backups().isEmpty()) {
      List<String> reasons =
          new ArrayList<>(List.of(folder.root().toAbsolutePath() + " holds no backup"));
      reasons.addAll(new Damage(inventory.records().damaged(), new Ranges()).sentences());
      throw new IOException(String.join("; ", reasons));
    }
    clock =
        new LogClock(
            0,
            new TreeMap<>(latest().getRewindsMap())
                .entrySet().stream()
                    .map(rewind -> new LogClock.Rewind(rewind.getKey(), rewind.getValue()))
                    .toList());
  }

  /** The latest backup. */
  BackupContents latest() {
    return inventory.records().last().orElseThrow().getContents();
  }

  /**
   * Blocks as long as it takes to read a checkpoint and to apply the log behind it.
   *
   * @param work a directory that is made, and deleted in the end
   * @return what was made of the state; proven
   * @throws IOException if the point cannot be restored; says what is missing and what can be
   */
  <T> T at(Moment moment, Path work, Use<T> use) throws IOException {
    Optional<BackupContents> end =
        inventory.backups().stream().filter(backup -> reaches(backup, moment)).findFirst();
    if (end.isEmpty() && (moment.equals(Moment.LATEST) || inventory.top() == lastRecorded())) {
      throw beyond(moment);
    }
    long bound = end.map(BackupContents::getLastLogIndex).orElse(inventory.top());
    BackupCheckpoint checkpoint = checkpoint(moment);
    Chain chain = inventory.chain(checkpoint.getLogIndex(), bound);
    inventory.records().good().stream()
        .filter(taken -> taken.getContents().getLastLogIndex() == bound)
        .filter(taken -> !taken.getDispute().isEmpty())
        .forEach(taken -> remarks.accept("WARNING: " + RecordedBackups.dispute(taken)));
    if (moment.equals(Moment.LATEST)) {
      requireNoLaterBackup();
    }
    return new Verification(inventory, machine, work)
        .open(
            checkpoint,
            state -> {
              replayTo(moment, state, chain);
              boolean isCutShort =
                  state.index() == chain.end()
                      && includes(moment, chain.end() + 1, state.applied().logTimeMillis());
              if (isCutShort && chain.end() < bound) {
                throw missing(moment, chain, bound);
              }
              if (isCutShort && end.isEmpty()) {
                throw beyond(moment);
              }
              T made = use.of(state);
              if (!isProven(state, checkpoint, chain, bound)) {
                throw unproven(moment, chain, bound, end);
              }
              return made;
            });
  }

  /**
   * Log without a record, pending or committed, shows that a later backup has lost its record. Only
   * an earlier release left such log behind when it was killed, and then the last record counts.
   */
  private void requireNoLaterBackup() throws IOException {
    Optional<String> unrecorded = FolderCheck.unrecordedLog(inventory);
    BackupRecord last = inventory.records().last().orElseThrow();
    if (unrecorded.isPresent()
        && RecordFile.hasChecksum(inventory.folder().place(last, BackupFolder.RECORD))) {
      throw new IOException(
          Moment.LATEST + " cannot be restored: " + unrecorded.get() + available());
    }
    unrecorded.ifPresent(remarks);
  }

  private boolean includes(Moment moment, long index, long logTimeMillis) {
    return moment.includes(index, clock.corrected(index, logTimeMillis));
  }

  /** Refuses to stop at an entry whose time is wrong: it may really be older than the moment. */
  private void replayTo(Moment moment, ReplayedState state, Chain chain) throws IOException {
    long[] excludedMillis = {0};
    state.replay(
        chain.files(),
        chain.end(),
        (index, millis) -> {
          boolean isIncluded = includes(moment, index, millis);
          excludedMillis[0] = isIncluded || index > moment.logIndex() ? 0 : millis;
          return isIncluded;
        });
    if (wasAhead(state.index() + 1, excludedMillis[0], state.applied().logTimeMillis())) {
      throw new IOException(
          moment
              + " cannot be located: log time was ahead of the clocks from "
              + describe(state.index() + 1, excludedMillis[0])
              + " on. Name a log index instead; --at "
              + state.index()
              + " omits all commands since then"
              + available());
    }
  }

  /** Whether an entry's time was rewound later, or jumped past the time of its own backup. */
  private boolean wasAhead(long index, long millis, long previousMillis) {
    long backedUpMillis =
        inventory.records().good().stream()
            .filter(backup -> backup.getContents().getLastLogIndex() >= index)
            .mapToLong(BackupRecord::getTakenMillis)
            .reduce(System.currentTimeMillis(), Math::min);
    return clock.corrected(index, millis) < millis
        || millis - Math.max(previousMillis, backedUpMillis)
            > ClockLimits.LOG_TIME_AHEAD_MILLIS_MAX;
  }

  private long lastRecorded() {
    return inventory.lastRecorded();
  }

  /** Entries share milliseconds, so a time ends within a backup only if that one goes past it. */
  private boolean reaches(BackupContents backup, Moment moment) {
    boolean isLast = backup.getLastLogIndex() == inventory.top();
    if (moment.equals(Moment.LATEST)) {
      return isLast;
    }
    long endMillis = clock.corrected(backup.getLastLogIndex(), backup.getLogTimeMillis());
    return backup.getLastLogIndex() >= moment.logIndex()
        || endMillis > moment.logTimeMillis()
        || (isLast && endMillis == moment.logTimeMillis());
  }

  /** The newest intact one that is not later. */
  private BackupCheckpoint checkpoint(Moment moment) throws IOException {
    Map<Path, String> faults = new LinkedHashMap<>();
    for (BackupCheckpoint checkpoint : Lists.reverse(inventory.checkpoints())) {
      if (includes(moment, checkpoint.getLogIndex(), checkpoint.getLogTimeMillis())) {
        Map<Path, String> own = inventory.faults(checkpoint);
        if (own.isEmpty()) {
          faults.forEach(
              (file, fault) -> remarks.accept(file + " " + fault + "; using an older checkpoint"));
          return checkpoint;
        }
        faults.putAll(own);
      }
    }
    throw faults.isEmpty() ? beyond(moment) : failure(moment, new Damage(faults, new Ranges()));
  }

  /** Goes on to the next value of the chain that is known, at the latest that of a backup's end. */
  private boolean isProven(ReplayedState state, BackupCheckpoint from, Chain chain, long bound)
      throws IOException {
    long index = state.index();
    long restored = state.applied().index();
    if (index == from.getLogIndex() && chain.end() < bound) {
      // Its files have the checksums that they had on the node.
      return true;
    }
    Optional<BackupContents> end =
        inventory.backups().stream()
            .filter(backup -> backup.getLastLogIndex() >= index)
            .filter(backup -> backup.getLastLogIndex() <= chain.end())
            .findFirst();
    long last = end.map(BackupContents::getLastLogIndex).orElse(chain.end());
    state.replay(chain.files(), last, (next, time) -> state.provenIndex() < restored);
    return state.provenIndex() >= restored
        || (end.isPresent()
            && Arrays.equals(state.applied().hash(), end.get().getHash().toByteArray()));
  }

  private IOException unproven(Moment moment, Chain chain, long bound, Optional<BackupContents> end)
      throws IOException {
    if (chain.end() < bound) {
      return missing(moment, chain, bound);
    }
    if (end.isEmpty()) {
      return beyond(moment);
    }
    return new IOException(
        "the hash chain does not lead from "
            + moment
            + " to what "
            + end.get().getNodeId()
            + " had at "
            + bound
            + ": the backup is damaged, or was taken with other state-machine code. `rialto backup "
            + inventory.folder().root()
            + " --verify` lists what can be restored");
  }

  private IOException missing(Moment moment, Chain chain, long bound) throws IOException {
    long last = bound;
    for (LogSegment segment : inventory.log()) {
      if (segment.start() > chain.end() && segment.start() <= last) {
        last = inventory.fault(segment).isEmpty() ? segment.start() - 1 : last;
      }
    }
    Ranges hole = new Ranges().add(chain.end() + 1, last);
    return failure(moment, new Damage(Damage.logFaults(inventory, hole), hole));
  }

  private IOException beyond(Moment moment) throws IOException {
    if (!inventory.records().damaged().isEmpty()) {
      return failure(moment, new Damage(inventory.records().damaged(), new Ranges()));
    }
    boolean mayBeATime = moment.logIndex() >= LIKE_A_TIME && moment.logIndex() < Long.MAX_VALUE;
    String hint = mayBeATime ? " (for seconds since 1970, write @" + moment.logIndex() + ")" : "";
    return new IOException("no backup holds " + moment + hint + available());
  }

  private IOException failure(Moment moment, Damage damage) throws IOException {
    return new IOException(
        moment + " cannot be restored: " + String.join("; ", damage.sentences()) + available());
  }

  private String available() throws IOException {
    return ". Restorable with --at: " + inventory.describe(inventory.restorable());
  }

  static String describe(long logIndex, long logTimeMillis) {
    return "log index " + logIndex + " (" + Instant.ofEpochMilli(logTimeMillis) + ")";
  }
}
