package io.rialto.node.archive.service;

import com.google.common.util.concurrent.ListenableFuture;
import io.rialto.node.archive.ArchivePeers;
import io.rialto.node.clock.ClockLimits;
import io.rialto.node.cluster.peers.NodeConnections;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.ReportArchiveReply;
import io.rialto.proto.trading.Leader;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings this node's notes about the archive to the leader, and there into the log. Thread-safe.
 */
public final class ArchiveReporter implements ArchivePeers {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveReporter.class);
  private static final int NOTE_BYTES_MAX = 3_000;

  /** The sender sees in the state whether its note has arrived. */
  private static final ReplyTo NOBODY =
      new ReplyTo() {
        @Override
        public void settled(Result result) {}

        @Override
        public void refused(Refusal refusal) {
          LOG.debug("a note about the archive was sent back: {}", refusal.message());
        }
      };

  private final Sequencer sequencer;
  private final Leaders leaders;
  private final NodeConnections connections;

  public ArchiveReporter(Sequencer sequencer, Leaders leaders, NodeConnections connections) {
    this.sequencer = sequencer;
    this.leaders = leaders;
    this.connections = connections;
  }

  @Override
  public String nodeId() {
    return leaders.nodeId();
  }

  @Override
  public SortedSet<String> voters() {
    SortedSet<String> voters = new TreeSet<>(leaders.others());
    if (leaders.isMember(nodeId())) {
      voters.add(nodeId());
    }
    return voters;
  }

  @Override
  public void report(ArchiveNote.Builder unsigned) {
    ArchiveNote note = unsigned.setNodeId(nodeId()).build();
    Optional<Leader> leader = leaders.elsewhere();
    if (leader.isEmpty()) {
      accept(note);
      return;
    }
    ListenableFuture<ReportArchiveReply> sent =
        ArchiveGrpc.newFutureStub(connections.peerAt(leader.get().getEndpoint()))
            .withDeadlineAfter(ClockLimits.CLOCK_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .reportArchive(note);
    sent.addListener(
        () -> LOG.debug("a note about the archive has ended as {}", sent), Runnable::run);
  }

  /** Puts a member's note into the log if this node leads; false if it is malformed. */
  public boolean accept(ArchiveNote note) {
    boolean isAboutHoldings = note.hasFinding() || note.hasMoveProgress();
    if (!leaders.isMember(note.getNodeId())
        || (note.getNoteCase() == ArchiveNote.NoteCase.NOTE_NOT_SET && !isAboutHoldings)
        || note.getSerializedSize() > NOTE_BYTES_MAX) {
      return false;
    }
    ArchiveNote.Builder logged = note.toBuilder();
    if (note.hasConfirm()) {
      logged.getConfirmBuilder().clearVoters().addAllVoters(voters());
    }
    sequencer.accept(
        List.of(
            Operations.order(Caller.NOBODY, operation -> operation.setArchiveNote(logged), NOBODY)),
        true);
    return true;
  }
}
