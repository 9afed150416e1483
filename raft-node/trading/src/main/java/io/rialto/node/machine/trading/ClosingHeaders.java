package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Closing;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** The closings that are kept, and the deletion of the others in bounded steps. */
final class ClosingHeaders {
  private final Rows rows;
  private final TreeMap<Long, Closing> kept = new TreeMap<>();
  private final TreeSet<Long> dropped = new TreeSet<>();

  ClosingHeaders(Rows rows) {
    this.rows = rows;
    new ClosingRows(rows).headers().forEach(this::hold);
  }

  /** One without any fields if there is none. */
  Closing newest() {
    return kept.isEmpty() ? Closing.getDefaultInstance() : kept.lastEntry().getValue();
  }

  void put(Closing closing) {
    if (!closing.equals(kept.get(closing.getNumber()))) {
      hold(closing);
      rows.put(Table.CLOSINGS, ClosingRows.headerKey(closing.getNumber()), closing.toByteArray());
    }
  }

  void drop(Closing closing) {
    put(closing.toBuilder().setStatus(ClosingRows.DROPPED).build());
  }

  /** The newest two stay, because a ranking shows the change between them. */
  void dropOldest() {
    while (kept.size() > MachineLimits.CLOSINGS_KEPT
        || (kept.size() > 2 && rowCount() > MachineLimits.CLOSING_ROWS_KEPT)) {
      drop(kept.firstEntry().getValue());
    }
  }

  private long rowCount() {
    return kept.values().stream()
        .mapToLong(
            closing ->
                (closing.getAccounts() + closing.getUnrankedAccounts())
                        * (closing.getHoldingsStored() ? 2 : 1)
                    + closing.getSymbols())
        .sum();
  }

  boolean hasDropped() {
    return !dropped.isEmpty();
  }

  /** Deletes so many rows of a dropped closing at most, and returns how many steps are left. */
  int delete(int steps) {
    if (steps == 0 || dropped.isEmpty()) {
      return steps;
    }
    long number = dropped.first();
    List<byte[]> keys = new ArrayList<>();
    rows.scan(
        Table.CLOSINGS,
        ClosingRows.start(number),
        ClosingRows.start(number + 1),
        (key, row) -> keys.add(key.clone()) && keys.size() < steps);
    if (keys.size() < steps) {
      keys.add(ClosingRows.headerKey(number));
      dropped.remove(number);
    }
    keys.forEach(key -> rows.delete(Table.CLOSINGS, key));
    return steps - keys.size();
  }

  private void hold(Closing closing) {
    if (closing.getStatus().equals(ClosingRows.DROPPED)) {
      kept.remove(closing.getNumber());
      dropped.add(closing.getNumber());
    } else {
      kept.put(closing.getNumber(), closing);
    }
  }
}
