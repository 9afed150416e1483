package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Counts the request ids that last for the retention, and deletes them at its end; since storage
 * format 11. Times are steady time. Nothing is kept in memory for an id or an account.
 *
 * <p>The ids of one entry share the rows that list them by time, and an account's count is written
 * once for an entry. So an id costs little more than the row of its reply.
 */
final class LastingRequests {
  private static final int BLOCK_IDS_MAX = 64;

  private final Rows rows;
  private final LongSupplier retentionMillis;

  /** The accounts that the current entry has looked at, with their counts. */
  private final Map<String, Long> counts = new LinkedHashMap<>();

  private final RowEncoder block = new RowEncoder();
  private final List<byte[]> blocks = new ArrayList<>();
  private int blockIds;
  private long oldestMillis = Long.MAX_VALUE;

  LastingRequests(Rows rows, LongSupplier retentionMillis) {
    this.rows = rows;
    this.retentionMillis = retentionMillis;
    rows.scan(
        Table.REQUESTS,
        Keys.requestTimeEnd(),
        Keys.requestBlockEnd(),
        (key, _) -> {
          oldestMillis = Keys.requestTimeOf(key);
          return false;
        });
  }

  boolean isFull(String account) {
    return countOf(account) >= ChassisLimits.LASTING_REQUESTS_MAX;
  }

  private long countOf(String account) {
    return counts.computeIfAbsent(
        account,
        _ -> {
          byte[] row = rows.get(Table.REQUESTS, Keys.requestCount(account));
          return row == null ? 0 : new RowDecoder(row).number();
        });
  }

  /** Begins the retention of an id whose reply is recorded. */
  void add(String requestId, String account) {
    counts.put(account, countOf(account) + 1);
    block.text(requestId).text(account);
    if (++blockIds == BLOCK_IDS_MAX) {
      closeBlock();
    }
  }

  private void closeBlock() {
    blocks.add(block.toBytes());
    block.clear();
    blockIds = 0;
  }

  void endEntry(long index, long steadyMillis) {
    if (blockIds > 0) {
      closeBlock();
    }
    for (int at = 0; at < blocks.size(); at++) {
      rows.put(Table.REQUESTS, Keys.requestBlock(steadyMillis, index, at), blocks.get(at));
      oldestMillis = Math.min(oldestMillis, steadyMillis);
    }
    blocks.clear();
    counts.forEach(this::storeCount);
    counts.clear();
  }

  private void storeCount(String account, long count) {
    if (count == 0) {
      rows.delete(Table.REQUESTS, Keys.requestCount(account));
    } else {
      rows.put(
          Table.REQUESTS, Keys.requestCount(account), new RowEncoder().number(count).toBytes());
    }
  }

  boolean isDue(long steadyMillis) {
    return isOver(oldestMillis, steadyMillis);
  }

  private boolean isOver(long recordedMillis, long steadyMillis) {
    return recordedMillis < steadyMillis - retentionMillis.getAsLong();
  }

  /** Forgets the ids whose retention is over, in whole blocks, as many as one entry may. */
  void endOld(long steadyMillis) {
    if (!isDue(steadyMillis)) {
      return;
    }
    List<byte[]> over = new ArrayList<>();
    List<Listed> ids = new ArrayList<>();
    // Not from the table's start: the store would step over all that earlier entries deleted.
    byte[] oldest = Keys.requestBlock(oldestMillis, 0, 0);
    oldestMillis = Long.MAX_VALUE;
    rows.scan(
        Table.REQUESTS,
        oldest,
        Keys.requestBlockEnd(),
        (key, value) -> {
          long time = Keys.requestTimeOf(key);
          if (ids.size() + BLOCK_IDS_MAX > ChassisLimits.LASTING_REQUESTS_DELETED_MAX
              || !isOver(time, steadyMillis)) {
            oldestMillis = time;
            return false;
          }
          RowDecoder listed = new RowDecoder(value);
          while (!listed.isAtEnd()) {
            ids.add(new Listed(listed.text(), listed.text()));
          }
          return over.add(key.clone());
        });
    over.forEach(key -> rows.delete(Table.REQUESTS, key));
    for (Listed id : ids) {
      rows.delete(Table.REQUESTS, Keys.request(id.requestId()));
      counts.put(id.account(), countOf(id.account()) - 1);
    }
  }

  private record Listed(String requestId, String account) {}
}
