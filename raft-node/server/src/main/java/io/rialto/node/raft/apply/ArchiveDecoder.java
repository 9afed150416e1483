package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.ArchiveHoldings;
import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.archive.LogRange;
import io.rialto.proto.archive.MoveProgress;

/** Turns what is logged about the archive and the tiers into what the state machine takes. */
final class ArchiveDecoder {

  private ArchiveDecoder() {}

  static Operation policy(ArchivePolicy logged) {
    return new Operation.SetArchive(
        new ArchiveState.Store(logged.getTo(), logged.getS3Endpoint(), logged.getS3Region()),
        logged.getAfterMillis());
  }

  static Operation tier(TierLimits logged) {
    return new Operation.SetTier(
        logged.getIsPremium(),
        logged.hasHistoryMillis() ? logged.getHistoryMillis() : null,
        logged.hasCommandsPerSecond() ? logged.getCommandsPerSecond() : null,
        logged.hasBurst() ? logged.getBurst() : null,
        logged.hasQuotesPerMinute() ? logged.getQuotesPerMinute() : null);
  }

  static Operation note(io.rialto.proto.archive.ArchiveNote logged) {
    if (logged.hasFinding()) {
      return new ArchiveNote.Finding(
          logged.getFinding().getStore(),
          range(logged.getFinding().getRange()),
          logged.getFinding().getIsHeld());
    }
    if (logged.hasMoveProgress()) {
      return new ArchiveNote.MoveProgress(move(logged.getMoveProgress()));
    }
    return switch (logged.getNoteCase()) {
      case PROPOSE -> new ArchiveNote.Propose(segment(logged.getPropose()));
      case CONFIRM ->
          new ArchiveNote.Confirm(
              logged.getNodeId(),
              logged.getConfirm().getStore(),
              logged.getConfirm().getName(),
              logged.getConfirm().getVotersList());
      case FAULT -> new ArchiveNote.Fault(logged.getNodeId(), logged.getFault());
      case REQUEST_RESTORE -> new ArchiveNote.RequestRestore(restore(logged.getRequestRestore()));
      case RESTORE_PROGRESS ->
          new ArchiveNote.RestoreProgress(restore(logged.getRestoreProgress()));
      case NOTE_NOT_SET -> throw new IllegalArgumentException("an archive note without content");
    };
  }

  static LogRanges.Range range(LogRange logged) {
    return new LogRanges.Range(logged.getFirstLogIndex(), logged.getLastLogIndex());
  }

  private static ArchiveHoldings.Move move(MoveProgress logged) {
    return new ArchiveHoldings.Move(
        logged.getMove(), logged.getUpToLogIndex(), logged.getAliases());
  }

  private static Segment segment(io.rialto.proto.archive.Segment logged) {
    return new Segment(
        new Segment.Content(
            logged.getFirstLogIndex(),
            logged.getLastLogIndex(),
            logged.getFirstMillis(),
            logged.getLastMillis(),
            logged.getAccessEntries(),
            logged.getEventsSha256(),
            logged.getUsersSha256()),
        logged.getStore(),
        logged.getName(),
        logged.getEventsBytes(),
        logged.getUsersBytes());
  }

  private static Restore restore(io.rialto.proto.archive.Restore logged) {
    return new Restore(
        logged.getUser(),
        logged.getFromLogIndex(),
        logged.getUpToLogIndex(),
        logged.getReady(),
        logged.getTotal());
  }
}
