package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.log.LoggedOperation;
import java.util.Optional;

/** The inverse of {@link ArchiveDecoder}. */
final class ArchiveEncoder {
  private ArchiveEncoder() {}

  static void encode(Operation operation, LoggedOperation.Builder logged) {
    if (operation instanceof Operation.SetArchive policy) {
      logged
          .getSetArchiveBuilder()
          .setTo(policy.store().url())
          .setS3Endpoint(policy.store().endpoint())
          .setS3Region(policy.store().region())
          .setAfterMillis(policy.afterMillis());
    } else if (operation instanceof Operation.SetRetention retention) {
      logged.getSetRetentionBuilder().setPeriodMillis(retention.periodMillis());
    } else if (operation instanceof Operation.SetTier tier) {
      logged.setSetTier(tier(tier));
    } else if (operation instanceof ArchiveNote.Propose propose) {
      logged.getArchiveNoteBuilder().setPropose(segment(propose.segment()));
    } else if (operation instanceof ArchiveNote.Confirm confirm) {
      logged
          .getArchiveNoteBuilder()
          .setNodeId(confirm.node())
          .getConfirmBuilder()
          .setStore(confirm.store())
          .setName(confirm.name())
          .addAllVoters(confirm.voters());
    } else if (operation instanceof ArchiveNote.Fault fault) {
      logged.getArchiveNoteBuilder().setNodeId(fault.node()).setFault(fault.text());
    } else if (operation instanceof ArchiveNote.RequestRestore request) {
      logged.getArchiveNoteBuilder().setRequestRestore(restore(request.restore()));
    } else if (operation instanceof ArchiveNote.RestoreProgress progress) {
      logged.getArchiveNoteBuilder().setRestoreProgress(restore(progress.restore()));
    } else if (operation instanceof ArchiveNote.Finding finding) {
      logged
          .getArchiveNoteBuilder()
          .getFindingBuilder()
          .setStore(finding.store())
          .setIsHeld(finding.isHeld())
          .getRangeBuilder()
          .setFirstLogIndex(finding.range().first())
          .setLastLogIndex(finding.range().last());
    } else if (operation instanceof ArchiveNote.MoveProgress progress) {
      logged
          .getArchiveNoteBuilder()
          .getMoveProgressBuilder()
          .setMove(progress.move().number())
          .setUpToLogIndex(progress.move().upToIndex())
          .setAliases(progress.move().aliases());
    } else if (operation instanceof Operation.DeclareLost lost) {
      logged
          .getDeclareLostBuilder()
          .setFirstLogIndex(lost.range().first())
          .setLastLogIndex(lost.range().last());
    } else {
      throw new IllegalArgumentException("no encoding for " + operation);
    }
  }

  private static TierLimits tier(Operation.SetTier tier) {
    TierLimits.Builder logged = TierLimits.newBuilder().setIsPremium(tier.isPremium());
    Optional.ofNullable(tier.historyMillis()).ifPresent(logged::setHistoryMillis);
    Optional.ofNullable(tier.commandsPerSecond()).ifPresent(logged::setCommandsPerSecond);
    Optional.ofNullable(tier.burst()).ifPresent(logged::setBurst);
    Optional.ofNullable(tier.quotesPerMinute()).ifPresent(logged::setQuotesPerMinute);
    return logged.build();
  }

  private static io.rialto.proto.archive.Segment segment(Segment segment) {
    Segment.Content content = segment.content();
    return io.rialto.proto.archive.Segment.newBuilder()
        .setFirstLogIndex(content.firstIndex())
        .setLastLogIndex(content.lastIndex())
        .setFirstMillis(content.firstMillis())
        .setLastMillis(content.lastMillis())
        .setAccessEntries(content.accessEntries())
        .setEventsSha256(content.eventsSha256())
        .setUsersSha256(content.usersSha256())
        .setStore(segment.store())
        .setName(segment.name())
        .setEventsBytes(segment.eventsBytes())
        .setUsersBytes(segment.usersBytes())
        .build();
  }

  private static io.rialto.proto.archive.Restore restore(Restore restore) {
    return io.rialto.proto.archive.Restore.newBuilder()
        .setUser(restore.user())
        .setFromLogIndex(restore.fromIndex())
        .setUpToLogIndex(restore.upToIndex())
        .setReady(restore.ready())
        .setTotal(restore.total())
        .build();
  }
}
