package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * All pending orders, in the order in which they end; in memory only, made out of their rows. That
 * is the order in which they begin: all live equally long, and log time is never rewound while one
 * is pending.
 */
final class ExpiryQueue {
  /** About what an order takes, here and in its account. */
  private static final int ORDER_HEAP_BYTES = 256;

  private final LinkedHashSet<Expiry> queue = new LinkedHashSet<>();

  /** The queue's first; null if it is empty or has not been asked for it. */
  private Expiry first;

  ExpiryQueue(StateReader reader) {
    List<Expiry> stored = new ArrayList<>();
    reader.scan(
        Table.PENDING,
        new byte[0],
        null,
        (key, value) -> {
          RowDecoder decoder = new RowDecoder(key);
          String user = decoder.textToZero();
          return stored.add(PendingOrder.decode(decoder, value).expiry(user));
        });
    stored.sort(null);
    queue.addAll(stored);
  }

  /** An estimate. */
  long heapBytes() {
    return (long) queue.size() * ORDER_HEAP_BYTES;
  }

  /** Adds one that ends after all others. */
  void add(Expiry expiry) {
    queue.add(expiry);
  }

  void remove(Expiry expiry) {
    if (!queue.remove(expiry)) {
      throw new IllegalStateException("not in the queue: " + expiry);
    }
    if (expiry.equals(first)) {
      first = null;
    }
  }

  /** The next order that is over at this log time, still in the queue; null if there is none. */
  Expiry nextDue(long logTimeMillis) {
    if (first == null && !queue.isEmpty()) {
      first = queue.iterator().next();
    }
    return first != null && first.isOver(logTimeMillis) ? first : null;
  }
}
