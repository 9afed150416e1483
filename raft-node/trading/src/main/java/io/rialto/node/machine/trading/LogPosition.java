package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a command stands in the log, which identifies the order or transfer that it made.
 *
 * @param place in the entry, from 1
 */
record LogPosition(long index, int place) {
  /** Of no command. */
  static final LogPosition NONE = new LogPosition(0, 0);

  private static final Pattern ID = Pattern.compile("[0-9a-z]{1,13}-([0-9]{1,18})-([0-9]{1,9})");

  /** The incarnation keeps a restored cluster from giving out the id of an undone order again. */
  String id(long incarnation) {
    return Long.toString(incarnation, Character.MAX_RADIX) + "-" + index + "-" + place;
  }

  /** Empty if the text is no id. */
  static Optional<LogPosition> ofId(String id) {
    Matcher parts = ID.matcher(id);
    return parts.matches()
        ? Optional.of(
            new LogPosition(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** The same for an id that {@link #id} has made, which needs no check. */
  static LogPosition ofOwnId(String id) {
    int first = id.indexOf('-');
    int second = id.indexOf('-', first + 1);
    return new LogPosition(
        Long.parseLong(id, first + 1, second, 10),
        Integer.parseInt(id, second + 1, id.length(), 10));
  }

  boolean isAfter(LogPosition other) {
    return index == other.index ? place > other.place : index > other.index;
  }

  /** Ends a key so that the newest sorts first. */
  byte[] endKey(RowEncoder key) {
    return key.fixed8(Long.MAX_VALUE - index).fixed4(Integer.MAX_VALUE - place).toBytes();
  }

  /** The inverse of {@link #endKey}. */
  static LogPosition atEndOf(byte[] key) {
    RowDecoder end = new RowDecoder(key, key.length - Long.BYTES - Integer.BYTES);
    return new LogPosition(Long.MAX_VALUE - end.fixed8(), Integer.MAX_VALUE - end.fixed4());
  }

  RowEncoder encodeInto(RowEncoder row) {
    return row.number(index).number(place);
  }

  static LogPosition decode(RowDecoder row) {
    return new LogPosition(row.number(), (int) row.number());
  }
}
