package io.rialto.node.raft.apply;

import io.rialto.node.raft.ratis.SnapshotStorage;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Makes snapshots beside applying, one at a time, and keeps the latest until the engine asks for
 * it: the engine's own way would let nothing be applied meanwhile. A received snapshot replaces the
 * directory that they are made in, so the maker rests then.
 */
public final class SnapshotMaker {
  private final SnapshotStorage storage;
  private final ReentrantLock making = new ReentrantLock();
  private volatile boolean resting;
  private volatile boolean busy;
  private Made made;

  /** The log index of the one that the engine took last, or began from. */
  private long latestIndex;

  /** The longest that the store took for an entry's changes while a snapshot was being made. */
  private long standstillNanos;

  private volatile SnapshotFigures figures = SnapshotFigures.NONE;

  /** A snapshot, and the state that it was made of: another one may have been installed since. */
  private record Made(MachineState of, StoredSnapshot snapshot) {}

  public SnapshotMaker(SnapshotStorage storage) {
    this.storage = storage;
  }

  /** Any thread but the one that applies. */
  public void make(MachineState state) throws IOException {
    making.lock();
    try {
      if (!resting) {
        busy = true;
        made = new Made(state, state.snapshotBeside(storage.directory()));
      }
    } finally {
      busy = false;
      making.unlock();
    }
  }

  /** The thread that applies: the store took so long for an entry's changes. */
  public void applied(long writeNanos) {
    if (busy) {
      standstillNanos = Math.max(standstillNanos, writeNanos);
    }
  }

  /**
   * The one that was made of this state and not yet taken, else one that is made here and now.
   * Never one behind the latest, at which the engine would give up: the engine's own entries change
   * nothing, and what is made after one of them still bears the index of the entry before.
   *
   * <p>The thread that applies.
   *
   * @param sinceNanos from when on nothing was applied for its sake ({@link System#nanoTime})
   */
  public StoredSnapshot take(MachineState state, long term, long index, long sinceNanos)
      throws IOException {
    making.lock();
    try {
      Made waiting = made;
      made = null;
      boolean usable =
          waiting != null && waiting.of() == state && waiting.snapshot().index() >= latestIndex;
      StoredSnapshot taken =
          usable ? waiting.snapshot() : state.snapshot(storage.directory(), term, index);
      latestIndex = taken.index();
      storage.publish(taken);
      long pausedNanos = Math.max(System.nanoTime() - sinceNanos, standstillNanos);
      figures = figures.taken(TimeUnit.NANOSECONDS.toMillis(pausedNanos));
      standstillNanos = 0;
      return taken;
    } finally {
      making.unlock();
    }
  }

  /** Waits for the one that is being made, and makes no other until {@link #begin}. */
  public void rest() {
    resting = true;
    making.lock();
    making.unlock();
  }

  /**
   * The engine begins from a snapshot, after a start or an install, and would give up at one behind
   * it as well.
   *
   * @param index the snapshot's; 0 if there is none
   */
  public void begin(long index) {
    making.lock();
    try {
      latestIndex = index;
      resting = false;
    } finally {
      making.unlock();
    }
  }

  /** The state was opened, with all entries up to an index. */
  public void opened(long index, long millis) {
    figures = figures.opened(index, millis);
  }

  /** What a leader has sent is in use. */
  public void installed(long millis) {
    figures = figures.installed(millis);
  }

  /** Any thread. */
  public SnapshotFigures figures() {
    return figures.withBytes(storage.bytes());
  }
}
