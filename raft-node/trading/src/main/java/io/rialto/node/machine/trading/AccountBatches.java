package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.StateReader.RowVisitor;
import io.rialto.node.machine.rows.Table;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A view for walking over all accounts. It reads accounts and holdings ahead, with two scans for a
 * batch, because a seek in the store costs far more than a row. One thread.
 */
final class AccountBatches implements StateReader {
  private static final int ACCOUNTS_PER_BATCH = 250;

  /** A batch ends with the account in which it reaches so many. */
  static final int HOLDINGS_PER_BATCH = 10_000;

  private final StateReader state;
  private final TreeMap<byte[], byte[]> accounts = new TreeMap<>(Arrays::compareUnsigned);
  private final TreeMap<byte[], byte[]> holdings = new TreeMap<>(Arrays::compareUnsigned);

  /** The first key behind the batch. */
  private byte[] end;

  AccountBatches(StateReader state) {
    this.state = state;
  }

  /** Visits every user by name. The visitor may read no other user's account or holdings. */
  void forEachUser(Consumer<String> visitor) {
    byte[] from = {};
    while (readAccounts(from)) {
      readHoldings(from);
      accounts.keySet().forEach(key -> visitor.accept(new RowDecoder(key).textToEnd()));
      from = end;
    }
  }

  private void readHoldings(byte[] from) {
    holdings.clear();
    end = Keys.userEnd(new RowDecoder(accounts.lastKey()).textToEnd());
    state.scan(
        Table.HOLDINGS,
        from,
        end,
        (key, row) -> {
          if (Arrays.compareUnsigned(key, end) >= 0) {
            return false;
          }
          holdings.put(key.clone(), row.clone());
          if (holdings.size() == HOLDINGS_PER_BATCH) {
            end = Keys.userEnd(new RowDecoder(key).textToZero());
          }
          return true;
        });
    accounts.tailMap(end).clear();
  }

  private boolean readAccounts(byte[] from) {
    accounts.clear();
    state.scan(
        Table.ACCOUNTS,
        from,
        null,
        (key, row) -> {
          accounts.put(key.clone(), row.clone());
          return accounts.size() < ACCOUNTS_PER_BATCH;
        });
    return !accounts.isEmpty();
  }

  @Override
  public byte[] get(Table table, byte[] key) {
    return table == Table.ACCOUNTS ? accounts.get(key) : state.get(table, key);
  }

  @Override
  public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
    if (table != Table.HOLDINGS) {
      state.scan(table, from, to, visitor);
      return;
    }
    for (Map.Entry<byte[], byte[]> row : holdings.subMap(from, to).entrySet()) {
      if (!visitor.visit(row.getKey(), row.getValue())) {
        return;
      }
    }
  }
}
