package io.rialto.node.archive;

import io.rialto.node.machine.chassis.Segment;
import java.util.List;

/**
 * One of a segment's two objects.
 *
 * @param store its place among the cluster's stores
 * @param sha256 of its uncompressed content, in hex
 * @param bytes compressed
 * @param lastIndex where its segment ends
 */
record ArchiveObject(int store, String key, String sha256, long bytes, long lastIndex) {
  static final String EVENTS = ".events.zst";
  static final String USERS = ".users.zst";

  static ArchiveObject events(Segment segment) {
    return new ArchiveObject(
        segment.store(),
        segment.name() + EVENTS,
        segment.content().eventsSha256(),
        segment.eventsBytes(),
        segment.content().lastIndex());
  }

  static ArchiveObject users(Segment segment) {
    return new ArchiveObject(
        segment.store(),
        segment.name() + USERS,
        segment.content().usersSha256(),
        segment.usersBytes(),
        segment.content().lastIndex());
  }

  static List<ArchiveObject> of(Segment segment) {
    return List.of(users(segment), events(segment));
  }
}
