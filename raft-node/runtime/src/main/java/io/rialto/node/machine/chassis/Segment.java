package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * Archived events: a row of {@link Table#SEGMENTS}, under its last log index. It is two objects,
 * the events and their per-user index.
 *
 * @param store its place in {@link ArchiveState#stores}
 * @param name what the keys of both objects begin with
 * @param eventsBytes compressed, as is {@code usersBytes}
 */
public record Segment(Content content, int store, String name, long eventsBytes, long usersBytes) {

  /**
   * What every replica computes alike from its own rows.
   *
   * @param firstMillis log time of the first event, and {@code lastMillis} of the last
   * @param accessEntries how many entries have access events
   * @param eventsSha256 of the uncompressed object, in hex, as is {@code usersSha256}
   */
  public record Content(
      long firstIndex,
      long lastIndex,
      long firstMillis,
      long lastMillis,
      long accessEntries,
      String eventsSha256,
      String usersSha256) {}

  public LogRanges.Range range() {
    return new LogRanges.Range(content.firstIndex, content.lastIndex);
  }

  static Segment decode(RowDecoder row) {
    Content content =
        new Content(
            row.number(),
            row.number(),
            row.number(),
            row.number(),
            row.number(),
            row.text(),
            row.text());
    return new Segment(content, (int) row.number(), row.text(), row.number(), row.number());
  }

  RowEncoder encodeInto(RowEncoder row) {
    row.number(content.firstIndex).number(content.lastIndex);
    row.number(content.firstMillis).number(content.lastMillis).number(content.accessEntries);
    row.text(content.eventsSha256).text(content.usersSha256);
    return row.number(store).text(name).number(eventsBytes).number(usersBytes);
  }
}
