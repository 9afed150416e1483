package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * History that is being brought back from cold storage: a row of {@link Table#RESTORES}, so any
 * leader goes on with it.
 *
 * @param user empty for everyone's
 * @param ready segments that can be read, of {@code total}; both 0 until they have been counted
 */
public record Restore(String user, long fromIndex, long upToIndex, int ready, int total) {

  /** Null if there is none. */
  public static Restore of(StateReader reader, String user) {
    byte[] row = reader.get(Table.RESTORES, Keys.userStart(user));
    return row == null ? null : decode(user, row);
  }

  /** At most so many, by user, from a key on. */
  public static List<Restore> list(StateReader reader, byte[] fromKey, int countMax) {
    List<Restore> restores = new ArrayList<>();
    reader.scan(
        Table.RESTORES,
        fromKey,
        null,
        (key, row) ->
            restores.add(decode(new RowDecoder(key).textToZero(), row))
                && restores.size() < countMax);
    return restores;
  }

  private static Restore decode(String user, byte[] value) {
    RowDecoder row = new RowDecoder(value);
    return new Restore(user, row.number(), row.number(), (int) row.number(), (int) row.number());
  }

  byte[] encode() {
    return new RowEncoder()
        .number(fromIndex)
        .number(upToIndex)
        .number(ready)
        .number(total)
        .toBytes();
  }

  public boolean covers(Restore other) {
    return fromIndex <= other.fromIndex && upToIndex >= other.upToIndex;
  }
}
