package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The audit log's retention period and its progress: one row, since storage format 10, absent until
 * an administrator sets a period. Only {@link RetentionRules} changes an instance. How far events
 * are deleted is {@link ArchiveState#deletedUpTo}.
 */
public final class Retention {

  /**
   * What an administrator has set. The line of the access log that tells of it expires too.
   *
   * @param periodMillis 0 for off
   * @param actor empty without authentication
   */
  public record Setting(long periodMillis, String actor, long logTimeMillis) {
    static final Setting NONE = new Setting(0, "", 0);

    private static Setting decode(RowDecoder row) {
      return new Setting(row.number(), row.text(), row.fixed8());
    }

    private void encodeInto(RowEncoder row) {
      row.number(periodMillis).text(actor).fixed8(logTimeMillis);
    }
  }

  /** No event up to this log index was written after this time. */
  record Mark(long index, long steadyMillis, long logTimeMillis) {}

  /** Those above the watermark, oldest first. */
  final List<Mark> marks = new ArrayList<>();

  Setting setting = Setting.NONE;
  Setting deletedBy = Setting.NONE;
  long deletedUpToMillis;
  boolean hasUnmarkedEvents;

  private Retention() {}

  public static Retention in(StateReader reader) {
    Retention retention = new Retention();
    byte[] row = reader.get(Table.META, Keys.RETENTION);
    if (row != null) {
      retention.decode(new RowDecoder(row));
    }
    return retention;
  }

  private void decode(RowDecoder row) {
    setting = Setting.decode(row);
    deletedBy = Setting.decode(row);
    deletedUpToMillis = row.fixed8();
    hasUnmarkedEvents = row.byte1() != 0;
    for (long left = row.number(); left > 0; left--) {
      marks.add(new Mark(row.number(), row.fixed8(), row.fixed8()));
    }
    row.end();
  }

  byte[] encode() {
    RowEncoder row = new RowEncoder();
    setting.encodeInto(row);
    deletedBy.encodeInto(row);
    row.fixed8(deletedUpToMillis).byte1(hasUnmarkedEvents ? 1 : 0).number(marks.size());
    marks.forEach(
        mark -> row.number(mark.index).fixed8(mark.steadyMillis).fixed8(mark.logTimeMillis));
    return row.toBytes();
  }

  public boolean isOn() {
    return setting.periodMillis > 0;
  }

  /** Returns why the cluster cannot have an archive, if so. */
  public Optional<String> whyNoArchive(ArchiveState archive) {
    if (archive.deletedUpTo() > 0) {
      return Optional.of(
          "a retention period has deleted events, so this cluster cannot have an archive");
    }
    return isOn()
        ? Optional.of("this cluster has a retention period: `archive retention off`")
        : Optional.empty();
  }

  /** The latest one. */
  public Setting setting() {
    return setting;
  }

  /** The setting that was in force when events were last deleted. */
  public Setting deletedBy() {
    return deletedBy;
  }

  /** The log time of the entry up to which events are deleted. */
  public long deletedUpToMillis() {
    return deletedUpToMillis;
  }
}
