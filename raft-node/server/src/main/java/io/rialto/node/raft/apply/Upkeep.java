package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import java.time.Duration;

/**
 * When memtables are due to be flushed and when a snapshot is due.
 *
 * <p>A restarted node replays what was not flushed, so flushes bound its time to serve; they run
 * beside the apply thread, as does the making of snapshots. A snapshot lets the log be purged and
 * is what a lagging node is sent. Entries alone say little about either: one may hold a tick or 256
 * commands, and an idle node's log grows too.
 *
 * <p>The apply thread counts, one other thread asks.
 *
 * <p>By default a flush is due after 5,000 entries, 100,000 commands or 16 MB of log. A node
 * answers slowly while it flushes, so the nodes take turns, in slots of 0.2 s, and one that crashes
 * while it waits replays at most twice those amounts. A snapshot is due after 20,000 entries, 64 MB
 * of log, or 10 minutes with any entry.
 *
 * <p>Under load, a leader could purge its log again before a follower has caught up, which would
 * then need one snapshot after another. So while a responsive follower needs old entries, the
 * leader postpones its next snapshot, until 512 MB of log have accumulated.
 */
public final class Upkeep {
  private static final long SNAPSHOT_BYTES_OVERDUE = 8;
  private static final long OVERDUE = 2;

  private final UpkeepSettings settings;
  private volatile Progress now = new Progress(0, 0, 0);
  private Progress flushed = now;
  private Progress snapshotted = now;
  private long snapshottedNanos = System.nanoTime();

  /** What has been applied since the node started. */
  private record Progress(long entries, long commands, long bytes) {

    Progress since(Progress before) {
      return new Progress(
          entries - before.entries, commands - before.commands, bytes - before.bytes);
    }
  }

  public Upkeep(UpkeepSettings settings) {
    this.settings = settings;
  }

  /** The apply thread: an entry has been applied that takes so many bytes in the log. */
  public void applied(EntryResult result, long bytes) {
    Progress before = now;
    now =
        new Progress(
            before.entries + 1, before.commands + result.results().size(), before.bytes + bytes);
  }

  public boolean isFlushDue() {
    Progress unflushed = now.since(flushed);
    return unflushed.entries >= settings.flushEntries()
        || unflushed.commands >= settings.flushCommands()
        || unflushed.bytes >= settings.flushBytes();
  }

  /** Whether twice as much as usual waits to be flushed. */
  public boolean isFlushOverdue() {
    Progress unflushed = now.since(flushed);
    return unflushed.entries >= OVERDUE * settings.flushEntries()
        || unflushed.commands >= OVERDUE * settings.flushCommands()
        || unflushed.bytes >= OVERDUE * settings.flushBytes();
  }

  public void flushBegins() {
    flushed = now;
  }

  public boolean isSnapshotDue() {
    Progress unsaved = now.since(snapshotted);
    return unsaved.entries >= settings.snapshotEntries()
        || unsaved.bytes >= settings.snapshotBytes()
        || (unsaved.entries > 0 && sinceSnapshot().compareTo(settings.snapshotInterval()) >= 0);
  }

  /** Whether a snapshot has been put off for as much log as may be kept for the sake of others. */
  public boolean isSnapshotOverdue() {
    return now.since(snapshotted).bytes >= SNAPSHOT_BYTES_OVERDUE * settings.snapshotBytes();
  }

  private Duration sinceSnapshot() {
    return Duration.ofNanos(System.nanoTime() - snapshottedNanos);
  }

  public void snapshotBegins() {
    snapshotted = now;
    snapshottedNanos = System.nanoTime();
  }
}
