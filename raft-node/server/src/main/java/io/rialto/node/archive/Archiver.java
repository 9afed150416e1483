package io.rialto.node.archive;

import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.Confirmation;
import java.io.IOException;

/**
 * One node's part in archiving. Each look reads from the replicated state what is to be done, so a
 * node that is killed at any step, or whose note is lost, simply does the step again.
 *
 * <p>One follower uploads a segment and proposes it. Every voter then reads it from the store,
 * matches it against its own rows and confirms it. {@link #look} is for one thread, and blocks.
 */
final class Archiver {
  /** The longest pause between two searches for events that are old enough. */
  private static final int ARCHIVE_PLAN_MILLIS_MAX = 60_000;

  /** A segment that has awaited confirmation for so long raises the alarm, and is checked again. */
  static final int ARCHIVE_PENDING_MILLIS = 60_000;

  private static final long SECOND_MILLIS = 1_000;
  private static final long RESEND_MILLIS = 2_000;

  private final ReplicatedMachine machine;
  private final ArchivePeers peers;
  private final SegmentTransfers transfers;
  private final StoreClaim claim;
  private final Backoff backoff;
  private final Pause resend;
  private final Pause recheck;
  private final Pause planning;

  private SegmentPlan plan;
  private long plannedAfterMillis;

  /** The segment that this node has read from the store and found equal to its own rows. */
  private Segment checked;

  private ArchiveNote sent;
  private volatile boolean isStalled;

  Archiver(
      ReplicatedMachine machine,
      ArchivePeers peers,
      SegmentTransfers transfers,
      StoreClaim claim,
      ArchiveStores stores) {
    this.machine = machine;
    this.peers = peers;
    this.transfers = transfers;
    this.claim = claim;
    backoff = new Backoff("archiving", stores.newPause());
    resend = stores.newPause();
    recheck = stores.newPause();
    planning = stores.newPause();
  }

  /** Empty unless this node's latest attempt failed. Any thread. */
  String fault() {
    return backoff.fault();
  }

  /** Whether a segment has long awaited confirmation. Any thread. */
  boolean isStalled() {
    return isStalled;
  }

  void look(ArchiveState state) {
    long nowMillis = machine.standing().applied().logTimeMillis();
    isStalled =
        state.pending() != null && nowMillis - state.proposedMillis() > ARCHIVE_PENDING_MILLIS;
    if (peers.voters().contains(peers.nodeId())) {
      backoff.attempt(state, () -> work(state, nowMillis));
    }
  }

  private void work(ArchiveState state, long nowMillis) throws IOException {
    Segment pending = state.pending();
    if (pending == null) {
      if (isUploader() && state.takesSegments() && isDue(state, nowMillis)) {
        upload(state, plan.firstIndex(), plan.lastIndex());
      }
    } else if (isUploader() && isStalled && recheck.isOver()) {
      // The others may wait for an object that was lost or damaged after its upload.
      checked = null;
      upload(state, pending.content().firstIndex(), pending.content().lastIndex());
      recheck.begin(ARCHIVE_PENDING_MILLIS);
    } else if (!state.confirmed().contains(peers.nodeId())
        || state.confirmed().containsAll(peers.voters())) {
      // The second: the voter that was waited for has been removed.
      confirm(state, pending);
    }
  }

  /** The first follower by name. While any voter is down no segment is confirmed anyway. */
  private boolean isUploader() {
    String leader = machine.leadership().leaderId();
    return leader != null
        && peers.voters().stream()
            .filter(voter -> !voter.equals(leader))
            .findFirst()
            .orElse(leader)
            .equals(peers.nodeId());
  }

  private boolean isDue(ArchiveState state, long nowMillis) {
    if (plannedAfterMillis != state.afterMillis()) {
      plannedAfterMillis = state.afterMillis();
      plan = nextPlan(state);
    } else if (plan == null
        || plan.firstIndex() != state.watermark() + 1
        || plan.lastMillis() > nowMillis) {
      plan = planning.isOver() ? nextPlan(state) : null;
    }
    return plan != null && plan.lastMillis() <= nowMillis - state.afterMillis();
  }

  /** A view makes the store write its buffered rows, so one that finds nothing stays rare. */
  private SegmentPlan nextPlan(ArchiveState state) {
    long pauseMillis =
        Math.min(ARCHIVE_PLAN_MILLIS_MAX, Math.max(SECOND_MILLIS, state.afterMillis() / 4));
    try (StateView view = machine.view()) {
      SegmentPlan next = SegmentPlan.next(view, state, ArchiveLimits.SEGMENT_BYTES).orElse(null);
      planning.begin(next == null ? pauseMillis : 0);
      return next;
    }
  }

  private void upload(ArchiveState state, long firstIndex, long lastIndex) throws IOException {
    boolean isUploaded =
        checked != null
            && checked.store() == state.currentStore()
            && checked.content().firstIndex() == firstIndex
            && checked.content().lastIndex() == lastIndex;
    if (!isUploaded) {
      claim.require(state);
      try (StateView view = machine.view()) {
        if (ArchiveState.in(view).watermark() + 1 != firstIndex) {
          return;
        }
        checked = transfers.upload(view, state, firstIndex, lastIndex);
      }
    }
    send(ArchiveNote.newBuilder().setPropose(ArchiveMessages.of(checked)));
  }

  private void confirm(ArchiveState state, Segment pending) throws IOException {
    if (!pending.equals(checked)) {
      claim.require(state);
      try (StateView view = machine.view()) {
        if (!pending.equals(ArchiveState.in(view).pending())) {
          return;
        }
        transfers.check(view, state, pending);
        checked = pending;
      }
    }
    send(
        ArchiveNote.newBuilder()
            .setConfirm(
                Confirmation.newBuilder().setStore(pending.store()).setName(pending.name())));
  }

  private void send(ArchiveNote.Builder note) {
    if (!note.build().equals(sent) || resend.isOver()) {
      sent = note.build();
      peers.report(note);
      resend.begin(RESEND_MILLIS);
    }
  }
}
