package io.rialto.node.archive;

import com.google.common.base.Ascii;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.chassis.StateReader;
import io.rialto.node.ops.Limits;
import io.rialto.proto.archive.ArchiveStatus;
import java.util.Set;

/** The archive's state as archive.proto has it. */
public final class ArchiveMessages {
  private static final int FAULT_LENGTH_MAX = 800;

  private ArchiveMessages() {}

  public static ArchiveStatus status(StateReader rows, Set<String> voters) {
    ArchiveState state = ArchiveState.in(rows);
    ArchiveStatus.Builder status =
        ArchiveStatus.newBuilder()
            .setArchivedLogIndex(state.watermark())
            .setSegments(state.segments())
            .setStoredBytes(state.storedBytes())
            .putAllFaults(state.faults());
    if (!state.stores().isEmpty()) {
      ArchiveState.Store store = state.stores().get(state.currentStore());
      status
          .getPolicyBuilder()
          .setTo(store.url())
          .setS3Endpoint(store.endpoint())
          .setS3Region(store.region())
          .setAfterMillis(state.afterMillis());
    }
    if (state.watermark() > 0) {
      status.setArchivedTimeMillis(
          Segments.endingAt(rows, state.watermark()).content().lastMillis());
    }
    if (state.pending() != null) {
      status.setPendingSegment(state.pending().name());
      voters.stream()
          .filter(voter -> !state.confirmed().contains(voter))
          .forEach(status::addUnconfirmed);
    }
    Restore.list(rows, new byte[0], Limits.RESTORES_AT_ONCE)
        .forEach(restore -> status.addRestores(of(restore)));
    return status.build();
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
