package io.rialto.node.archive;

import io.rialto.node.machine.chassis.Segment;
import java.util.List;

/**
 * One of a segment's two objects.
 *
 * @param store its place among the cluster's stores
 * @param sha256 of its uncompressed content, in hex
 * @param bytes compressed
 */
record ArchiveObject(int store, String key, String sha256, long bytes) {
  static final String EVENTS = ".events.zst";
  static final String USERS = ".users.zst";

  static ArchiveObject events(Segment segment) {
    return new ArchiveObject(
        segment.store(),
        segment.name() + EVENTS,
        segment.content().eventsSha256(),
        segment.eventsBytes());
  }

  static ArchiveObject users(Segment segment) {
    return new ArchiveObject(
        segment.store(),
        segment.name() + USERS,
        segment.content().usersSha256(),
        segment.usersBytes());
  }

  static List<ArchiveObject> of(Segment segment) {
    return List.of(users(segment), events(segment));
  }
}
