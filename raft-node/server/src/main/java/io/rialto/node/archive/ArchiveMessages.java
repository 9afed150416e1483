package io.rialto.node.archive;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import io.rialto.node.machine.chassis.ArchiveHoldings;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.ArchivedObject;
import io.rialto.proto.archive.LogRange;
import io.rialto.proto.archive.RetentionSetting;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The archive's state as archive.proto has it. */
public final class ArchiveMessages {
  private static final int FAULT_LENGTH_MAX = 800;

  private ArchiveMessages() {}

  static ArchiveStatus.Builder status(StateReader rows, Set<String> voters) {
    ArchiveState state = ArchiveState.in(rows);
    ArchiveStatus.Builder status =
        ArchiveStatus.newBuilder()
            .setArchivedLogIndex(state.archivedUpTo())
            .setSegments(state.segments())
            .setStoredBytes(state.storedBytes());
    // A node that has been removed cannot take its fault back.
    status.putAllFaults(Maps.filterKeys(state.faults(), voters::contains));
    state.holdings().declaredLost().ranges().forEach(range -> status.addDeclaredLost(of(range)));
    if (!state.stores().isEmpty()) {
      ArchiveState.Store store = state.stores().get(state.currentStore());
      status
          .getPolicyBuilder()
          .setTo(store.url())
          .setS3Endpoint(store.endpoint())
          .setS3Region(store.region())
          .setAfterMillis(state.afterMillis());
    }
    if (state.archivedUpTo() > 0) {
      status.setArchivedTimeMillis(
          Segments.endingAt(rows, state.watermark()).content().lastMillis());
    }
    if (state.pending() != null) {
      status.setPendingSegment(state.pending().name());
      voters.stream()
          .filter(voter -> !state.confirmed().contains(voter))
          .forEach(status::addUnconfirmed);
    }
    Restore.list(rows, new byte[0], ArchiveLimits.RESTORES_AT_ONCE)
        .forEach(restore -> status.addRestores(of(restore)));
    addRetention(status, Retention.in(rows), state.deletedUpTo());
    return status;
  }

  private static void addRetention(
      ArchiveStatus.Builder status, Retention retention, long deletedUpTo) {
    if (retention.isOn() || deletedUpTo > 0) {
      status.getRetentionBuilder().setSetting(of(retention.setting()));
    }
    if (deletedUpTo > 0) {
      status
          .getRetentionBuilder()
          .setDeletedLogIndex(deletedUpTo)
          .setDeletedTimeMillis(retention.deletedUpToMillis())
          .setDeletedBy(of(retention.deletedBy()));
    }
  }

  private static RetentionSetting of(Retention.Setting setting) {
    return RetentionSetting.newBuilder()
        .setPeriodMillis(setting.periodMillis())
        .setActor(setting.actor())
        .setTimeMillis(setting.logTimeMillis())
        .build();
  }

  /** While anything is wrong with the current store, an earlier one may have the only copy. */
  static void addMove(ArchiveStatus.Builder status, ArchiveState state, ArchiveHoldings.Move move) {
    boolean isSafe =
        move.isFinished() && status.getMissingCount() == 0 && status.getFaultsCount() == 0;
    for (int place : ArchiveStores.earlier(state)) {
      ArchiveState.Store store = state.stores().get(place);
      boolean isAlias = (move.aliases() & (1L << place)) != 0;
      status
          .setIsMoving(!move.isFinished())
          .setMovedLogIndex(Math.min(move.upToIndex(), state.archivedUpTo()))
          .addEarlierStoresBuilder()
          .setUrl(store.url())
          .setS3Endpoint(store.endpoint())
          .setHoldsCurrentStore(isAlias)
          .setCanBeRetired(isSafe && !isAlias);
    }
  }

  /** Tells of every object in the catalog, and of those that await confirmation. */
  public static void list(StateReader rows, Consumer<ArchivedObject> objects) {
    ArchiveState state = ArchiveState.in(rows);
    Stream.concat(
            Segments.ends(rows, 0, state.watermark()).stream()
                .map(end -> Segments.endingAt(rows, end)),
            Stream.ofNullable(state.pending()))
        .forEach(
            segment ->
                ArchiveObject.of(segment).forEach(object -> objects.accept(of(segment, object))));
  }

  private static ArchivedObject of(Segment segment, ArchiveObject object) {
    return ArchivedObject.newBuilder()
        .setKey(object.key())
        .setRange(of(segment.range()))
        .setBytes(object.bytes())
        .setSha256(object.sha256())
        .build();
  }

  static LogRange of(LogRanges.Range range) {
    return LogRange.newBuilder()
        .setFirstLogIndex(range.first())
        .setLastLogIndex(range.last())
        .build();
  }

  static io.rialto.proto.archive.Segment of(Segment segment) {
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

  static io.rialto.proto.archive.Restore of(Restore restore) {
    return io.rialto.proto.archive.Restore.newBuilder()
        .setUser(restore.user())
        .setFromLogIndex(restore.fromIndex())
        .setUpToLogIndex(restore.upToIndex())
        .setReady(restore.ready())
        .setTotal(restore.total())
        .build();
  }

  /** So that it fits a note. */
  static String shortened(String fault) {
    return Ascii.truncate(fault, FAULT_LENGTH_MAX, "...");
  }
}
