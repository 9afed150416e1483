package io.rialto.node.store;

import io.rialto.node.machine.rows.EmptyRanges;
import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.MergedScan;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.StateReader.RowVisitor;
import io.rialto.node.machine.rows.Table;

/**
 * Reads the database through the rows that have not reached it yet. They are looked at first, so a
 * row that moves into the database meanwhile is found in one of the two.
 */
record LayeredReader(GatheredRows gathered, StateReader database) implements StateReader {

  @Override
  public byte[] get(Table table, byte[] key) {
    GatheredRows.Found found = gathered.find(table, key);
    return found == null ? database.get(table, key) : found.value();
  }

  @Override
  public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
    new MergedScan(gathered.range(table, from, to), new KeyRange(from, to), visitor, found -> {})
        .run(database, table, EmptyRanges.NONE);
  }
}
