package io.rialto.node.store;

import io.rialto.node.machine.rows.Table;

/** A table's rows from one key up to another, exclusive. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RowRange(Table table, byte[] from, byte[] to) {

  byte[] storedFrom() {
    return RowKeys.stored(table, from);
  }

  byte[] storedTo() {
    return RowKeys.stored(table, to);
  }
}
