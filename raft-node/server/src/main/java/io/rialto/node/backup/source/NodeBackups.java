package io.rialto.node.backup.source;

import io.rialto.node.backup.retention.BackupMark;
import io.rialto.node.backup.retention.KnownMarks;
import io.rialto.node.backup.retention.RetainedLog;
import io.rialto.node.directory.DamageRecord;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.snapshot.SnapshotScheduler;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node gives to backups, and what it knows of them. Thread-safe. */
public final class NodeBackups {
  /** How long a backup waits for a node that lags, and as long for its disk. */
  private static final int BACKUP_WAIT_MILLIS_MAX = 10_000;

  /** An alarm about backups is repeated in the log after so long. */
  private static final int BACKUP_ALARM_MILLIS = 10 * 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(NodeBackups.class);
  private static final long FLUSH_LOOK_MILLIS = 10;

  private final MachineHost host;
  private final DamageRecord damage;
  private final SnapshotScheduler snapshotScheduler;
  private final LogEnd flushed;
  private final FileHashes hashes = new FileHashes();
  private volatile boolean isInformed;
  private String logged;
  private long loggedNanos;

  /** The index of the last log entry that is on the disk. */
  @FunctionalInterface
  public interface LogEnd {
    long index() throws IOException;
  }

  public NodeBackups(
      MachineHost host, DamageRecord damage, SnapshotScheduler snapshotScheduler, LogEnd flushed) {
    this.host = host;
    this.damage = damage;
    this.snapshotScheduler = snapshotScheduler;
    this.flushed = flushed;
  }

  /**
   * Opens what one backup takes, up to the entry that this node has applied by now. Blocks, for the
   * first time since a start as long as it takes to read the whole state.
   *
   * @param after the last entry that the backup holds; 0 to begin anew
   * @param least an entry that is waited for
   * @throws BackupSource.GapException if this node's log does not go back so far
   * @throws NotOpenException if the node is starting or stopping
   */
  public synchronized BackupSource open(long after, long least)
      throws IOException, InterruptedException {
    awaitApplied(least);
    // First, so that the log goes on behind it.
    StoredSnapshot checkpoint = checkpoint();
    MachineHost.End end = host.end();
    awaitOnDisk(end.applied().index());
    BackupSource source =
        new BackupSource(
            host.keptLog(),
            hashes,
            checkpoint,
            host.blueprint().takeovers().all(),
            UUID.randomUUID().toString(),
            after,
            end.applied(),
            end.clusterLife());
    hashes.forgetOthers();
    return source;
  }

  private void awaitApplied(long index) throws IOException, InterruptedException {
    try {
      host.applied().whenReached(index).get(BACKUP_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("this node lags: it has not applied entry " + index + " yet", e);
    }
  }

  /** A leader can have applied what so far is on the disks of others alone. */
  private void awaitOnDisk(long index) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BACKUP_WAIT_MILLIS_MAX);
    while (flushed.index() < index) {
      if (System.nanoTime() > deadline) {
        throw new IOException("the disk is too slow: entry " + index + " is not on it yet");
      }
      TimeUnit.MILLISECONDS.sleep(FLUSH_LOOK_MILLIS);
    }
  }

  private StoredSnapshot checkpoint() throws IOException {
    Optional<StoredSnapshot> newest = host.newestSnapshot();
    if (newest.isPresent()) {
      return newest.get();
    }
    try {
      snapshotScheduler.takeSnapshot().join();
    } catch (CompletionException e) {
      throw new IOException("no snapshot could be taken: " + e.getCause().getMessage(), e);
    }
    return host.newestSnapshot().orElseThrow(() -> new IOException("there is no snapshot"));
  }

  /** A damaged node serves no backup, and a failed backup is a reason to look for damage. */
  public DamageRecord damage() {
    return damage;
  }

  /** The latest good one that this node knows of. */
  public BackupMark latest() {
    return host.keptLog().latest();
  }

  /** A backup has been taken, of whichever node, or a scheduled one has failed. */
  public void taken(BackupMark mark) throws IOException {
    host.keptLog().backedUp(mark, host.lastAppliedIndex());
  }

  /** No more backups go to a folder. */
  public void forget(String folder) throws IOException {
    host.keptLog().forget(folder, host.lastAppliedIndex());
  }

  /** For the other nodes. */
  public KnownMarks known() {
    return host.keptLog().known();
  }

  /** Adds what another node knows. */
  public void learn(KnownMarks other) throws IOException {
    host.keptLog().learn(other);
  }

  /** This node has learned what it missed while it was down, or has given up on that. */
  public void informed() {
    isInformed = true;
  }

  /** Bytes of log that wait for a backup, beyond the log that is kept anyway. */
  public long waitingBytes() {
    return host.keptLog().bytes();
  }

  /**
   * What is wrong with the cluster's backups, in words; null while nothing is, and before {@link
   * #informed}.
   */
  public String alarm() {
    RetainedLog kept = host.keptLog();
    return isInformed ? kept.alarm() : null;
  }

  /** To be called now and then, by one thread: says in the log what is wrong. */
  public void look() {
    String alarm;
    try {
      alarm = alarm();
    } catch (NotOpenException starting) {
      return;
    }
    long sinceMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - loggedNanos);
    if (alarm != null && (!alarm.equals(logged) || sinceMillis >= BACKUP_ALARM_MILLIS)) {
      LOG.warn("{}", alarm);
      loggedNanos = System.nanoTime();
    }
    logged = alarm;
  }
}
