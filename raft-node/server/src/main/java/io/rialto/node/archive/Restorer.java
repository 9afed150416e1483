package io.rialto.node.archive;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.archive.ArchiveNote;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, brings history back from cold storage. What is wanted is replicated state, and how
 * far it has come is read from the store, so a restart or a failover loses nothing. {@link #look}
 * is for one thread, and blocks.
 */
final class Restorer {
  /** The pause between two looks at objects that are being restored doubles up to this. */
  private static final int RESTORE_LOOK_MILLIS_MAX = 300_000;

  private static final Logger LOG = LoggerFactory.getLogger(Restorer.class);
  private static final long FIRST_PAUSE_MILLIS = 1_000;

  private final ReplicatedMachine machine;
  private final ArchivePeers peers;
  private final ObjectCache cache;
  private final Cache<Restore, Job> jobs =
      CacheBuilder.newBuilder()
          .expireAfterAccess(Duration.ofMillis(2L * RESTORE_LOOK_MILLIS_MAX))
          .build();
  private byte[] nextKey = new byte[0];

  private static final class Job {
    private final Pause pause = new Pause(Ticker.systemTicker());
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    /** The segments that need no further look. */
    private final Set<Long> ready = new HashSet<>();
  }

  Restorer(ReplicatedMachine machine, ArchivePeers peers, ObjectCache cache) {
    this.machine = machine;
    this.peers = peers;
    this.cache = cache;
  }

  void look() {
    if (!machine.leadership().leading()) {
      return;
    }
    List<Restore> wanted;
    try (StateView view = machine.briefView()) {
      wanted =
          ArchiveState.in(view).archivedUpTo() == 0
              ? List.of()
              : Restore.list(view, nextKey, ArchiveLimits.RESTORES_AT_ONCE);
    }
    nextKey =
        wanted.size() < ArchiveLimits.RESTORES_AT_ONCE
            ? new byte[0]
            : Keys.userEnd(wanted.get(wanted.size() - 1).user());
    wanted.forEach(this::advance);
  }

  private void advance(Restore restore) {
    Restore range = new Restore(restore.user(), restore.fromIndex(), restore.upToIndex(), 0, 0);
    Job job = jobs.asMap().computeIfAbsent(range, none -> new Job());
    if (!job.pause.isOver()) {
      return;
    }
    try (StateView view = machine.view()) {
      AuditHistory history = new AuditHistory(view, cache, () -> {});
      List<Long> ends = history.segmentsOf(range.user(), range.fromIndex(), range.upToIndex());
      for (long end : ends) {
        if (!job.ready.contains(end)
            && isReady(view, history, range, Segments.endingAt(view, end))) {
          job.ready.add(end);
        }
      }
      Restore now =
          new Restore(
              range.user(), range.fromIndex(), range.upToIndex(), job.ready.size(), ends.size());
      if (!now.equals(restore) || now.ready() == now.total()) {
        peers.report(ArchiveNote.newBuilder().setRestoreProgress(ArchiveMessages.of(now)));
      }
      if (now.ready() == now.total()) {
        // Restored copies expire, so the same request starts from nothing.
        job.ready.clear();
        job.pauseMillis = FIRST_PAUSE_MILLIS;
      }
    } catch (ArchiveException e) {
      LOG.warn("a restore from cold storage is retried: {}", e.getMessage());
    }
    job.pause.begin(job.pauseMillis);
    job.pauseMillis = Math.min(2 * job.pauseMillis, RESTORE_LOOK_MILLIS_MAX);
  }

  /** Asks for what is cold. Of a user's history only the segments that have any are restored. */
  private boolean isReady(StateView view, AuditHistory history, Restore range, Segment segment) {
    ArchiveState state = ArchiveState.in(view);
    try {
      if (!range.user().isEmpty()) {
        if (!cache.isReadable(state, ArchiveObject.users(segment), true)) {
          return false;
        }
        if (history
            .entriesOf(segment, range.user(), range.fromIndex(), range.upToIndex())
            .isEmpty()) {
          return true;
        }
      }
      return cache.isReadable(state, ArchiveObject.events(segment), true);
    } catch (ArchiveException fault) {
      if (fault.kind() != ArchiveException.Kind.LOST) {
        throw fault;
      }
      // No restore brings it back; the reader is told which object it is.
      return true;
    }
  }
}
