package io.rialto.node.archive;

import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.Confirmation;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in archiving. Each look reads from the replicated state what is to be done, so a
 * node that is killed at any step, or whose note is lost, simply does the step again.
 *
 * <p>One follower uploads a segment and proposes it. Every voter then reads it from the store,
 * matches it against its own rows and confirms it. Once the watermark has moved, each node deletes
 * its rows. {@link #look} is for one thread, and blocks.
 */
final class Archiver {
  private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
  private static final long SECOND_MILLIS = 1_000;
  private static final long RESEND_MILLIS = 2_000;

  private final ReplicatedMachine machine;
  private final ArchivePeers peers;
  private final SegmentTransfers transfers;
  private final ArchiveStores stores;
  private final Pause retry = new Pause();
  private final Pause resend = new Pause();
  private final Pause faultReport = new Pause();
  private final Pause recheck = new Pause();
  private final Pause deletion = new Pause();
  private final Pause planning = new Pause();

  private SegmentPlan plan;
  private long plannedAfterMillis;

  /** The segment that this node has read from the store and found equal to its own rows. */
  private Segment checked;

  private ArchiveNote sent;
  private int storeTried = -1;
  private long retryMillis;
  private volatile String fault = "";
  private volatile boolean isStalled;
  private volatile long provenUpTo;

  Archiver(
      ReplicatedMachine machine,
      ArchivePeers peers,
      SegmentTransfers transfers,
      ArchiveStores stores) {
    this.machine = machine;
    this.peers = peers;
    this.transfers = transfers;
    this.stores = stores;
  }

  /** Whether this node's latest attempt failed, or a segment has long awaited confirmation. */
  boolean isFailing() {
    return !fault.isEmpty() || isStalled;
  }

  /** Why this node must not get a vote yet; null if it may. Any thread. */
  String whyNoVote(ArchiveState state) {
    if (state.watermark() == 0 || provenUpTo > 0) {
      return null;
    }
    return "this node has to read the archive first" + (fault.isEmpty() ? "" : ": " + fault);
  }

  void look() {
    ArchiveState state;
    long nowMillis;
    try (StateView view = machine.briefView()) {
      state = ArchiveState.in(view);
      nowMillis = view.applied().logTimeMillis();
    }
    if (state.stores().isEmpty() || !machine.hasCaughtUp()) {
      return;
    }
    isStalled =
        state.pending() != null
            && nowMillis - state.proposedMillis() > Limits.ARCHIVE_PENDING_MILLIS;
    if (state.watermark() > 0 && deletion.isOver()) {
      machine.deleteArchived();
      deletion.begin(
          Math.min(Limits.ARCHIVE_DELETE_MILLIS, 2 * Math.max(SECOND_MILLIS, state.afterMillis())));
    }
    if (retry.isOver() || storeTried != state.currentStore()) {
      storeTried = state.currentStore();
      attempt(state, nowMillis);
    }
    reportFault(state);
  }

  private void attempt(ArchiveState state, long nowMillis) {
    try {
      if (peers.voters().contains(peers.nodeId())) {
        work(state, nowMillis);
      } else {
        proveAccess();
      }
      fault = "";
      retryMillis = 0;
    } catch (IOException | ArchiveException e) {
      String reason = ArchiveStores.reason(e);
      if (fault.isEmpty()) {
        LOG.warn("archiving failed, and is retried: {}", reason);
      }
      fault = reason;
      retryMillis =
          Math.min(Limits.ARCHIVE_RETRY_MILLIS_MAX, Math.max(SECOND_MILLIS, 2 * retryMillis));
      retry.begin(retryMillis);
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
      recheck.begin(Limits.ARCHIVE_PENDING_MILLIS);
    } else if (!state.confirmed().contains(peers.nodeId())
        || state.confirmed().containsAll(peers.voters())) {
      // The second: the voter that was waited for has been removed.
      confirm(pending);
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
        Math.min(Limits.ARCHIVE_PLAN_MILLIS_MAX, Math.max(SECOND_MILLIS, state.afterMillis() / 4));
    try (StateView view = machine.view()) {
      SegmentPlan next = SegmentPlan.next(view, state, Limits.SEGMENT_BYTES).orElse(null);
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
      try (StateView view = machine.view()) {
        if (ArchiveState.in(view).watermark() + 1 != firstIndex) {
          return;
        }
        checked = transfers.upload(view, state, firstIndex, lastIndex);
      }
    }
    send(ArchiveNote.newBuilder().setPropose(ArchiveMessages.of(checked)));
  }

  private void confirm(Segment pending) throws IOException {
    if (!pending.equals(checked)) {
      try (StateView view = machine.view()) {
        ArchiveState state = ArchiveState.in(view);
        if (!pending.equals(state.pending())) {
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

  /** A newcomer asks each store for the newest segment that went there. */
  private void proveAccess() throws IOException {
    try (StateView view = machine.view()) {
      ArchiveState state = ArchiveState.in(view);
      if (state.watermark() == provenUpTo) {
        return;
      }
      Map<Integer, Segment> newest = new TreeMap<>();
      for (long end : Segments.ends(view, provenUpTo + 1, state.watermark())) {
        Segment segment = Segments.endingAt(view, end);
        newest.put(segment.store(), segment);
      }
      for (Segment segment : newest.values()) {
        if (stores.isReadable(state, ArchiveObject.users(segment), false)) {
          transfers.read(state, ArchiveObject.users(segment));
        }
      }
      provenUpTo = state.watermark();
    }
  }

  private void send(ArchiveNote.Builder note) {
    if (!note.build().equals(sent) || resend.isOver()) {
      sent = note.build();
      peers.report(note);
      resend.begin(RESEND_MILLIS);
    }
  }

  /** Only that it fails, or works again, is news: a fault's words can change with every attempt. */
  private void reportFault(ArchiveState state) {
    String reported = state.faults().getOrDefault(peers.nodeId(), "");
    if (reported.isEmpty() != fault.isEmpty() && faultReport.isOver()) {
      peers.report(ArchiveNote.newBuilder().setFault(ArchiveMessages.shortened(fault)));
      faultReport.begin(RESEND_MILLIS);
    }
  }
}
