package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.Optional;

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
    Optional<Interruption> stored = in(rows);
    if (stored.isEmpty()) {
      return new Interruption(previousMillis, isRestored);
    }
    rows.delete(Table.META, Keys.INTERRUPTION);
    return new Interruption(stored.get().sinceMillis, stored.get().isRestored || isRestored);
  }

  /** Empty unless the last entry ran no rules. */
  public static Optional<Interruption> in(StateReader state) {
    return Optional.ofNullable(state.get(Table.META, Keys.INTERRUPTION))
        .map(RowDecoder::new)
        .map(row -> new Interruption(row.fixed8(), row.byte1() == 1));
  }

  void keepIn(Rows rows) {
    rows.put(
        Table.META,
        Keys.INTERRUPTION,
        new RowEncoder().fixed8(sinceMillis).byte1(isRestored ? 1 : 0).toBytes());
  }
}
