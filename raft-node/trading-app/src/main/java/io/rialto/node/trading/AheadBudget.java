package io.rialto.node.trading;

import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.proto.quotes.HttpSourceStatus;

/**
 * Whether the source's budget has room for a lookup ahead of its command's turn: only while less
 * than an eighth of the minute's is used, by requests of any kind. That is half of the least that
 * lookups own under any rules, so other users keep the rest, and the schedule all of its own.
 *
 * <p>A daily budget never has room: the proxy would take the request from the few that it releases
 * each hour for open orders. Confined to the sequencer's thread.
 */
final class AheadBudget {
  private static final int PARTS = 8;

  private final QuoteSource source;
  private HttpSourceStatus known;

  /** The proxy's figures are some seconds old, and do not show these. */
  private long begunSince;

  AheadBudget(QuoteSource source) {
    this.source = source;
  }

  boolean hasRoom() {
    HttpSourceStatus latest = source.budget().orElse(null);
    if (latest == null
        || latest.hasPerDay()
        || latest.getPausedMillis() > 0
        || latest.getKeyRejected()) {
      return false;
    }
    if (!latest.equals(known)) {
      known = latest;
      begunSince = 0;
    }
    long used = latest.getPerMinute() - latest.getMinuteLeft() + begunSince;
    return !latest.hasPerMinute() || used < latest.getPerMinute() / PARTS;
  }

  void spend() {
    begunSince++;
  }
}
