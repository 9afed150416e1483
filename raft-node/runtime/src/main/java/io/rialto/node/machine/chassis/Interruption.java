package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;

/**
 * What has happened since the state machine's rules last ran. An entry with only a part of a jar
 * runs none, so it leaves this in a row for the next entry that does.
 *
 * @param sinceMillis the log time at which they last ran
 * @param isRestored whether the state has since come from a backup or a recovery
 */
public record Interruption(long sinceMillis, boolean isRestored) {
  /** Takes the stored one out of the rows, and adds what the entry says. */
  static Interruption before(Entry entry, long previousMillis, Rows rows) {
    boolean isRestored = entry.life() != null && entry.life().endsSessions();
    byte[] stored = rows.get(Table.META, Keys.INTERRUPTION);
    if (stored == null) {
      return new Interruption(previousMillis, isRestored);
    }
    rows.delete(Table.META, Keys.INTERRUPTION);
    RowDecoder row = new RowDecoder(stored);
    return new Interruption(row.fixed8(), row.byte1() == 1 || isRestored);
  }

  void keepIn(Rows rows) {
    rows.put(
        Table.META,
        Keys.INTERRUPTION,
        new RowEncoder().fixed8(sinceMillis).byte1(isRestored ? 1 : 0).toBytes());
  }
}
