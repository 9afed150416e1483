package io.rialto.chaos.audit;

import io.rialto.proto.calls.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** What the audit log has of one stock's prices. Not thread-safe. */
final class StockQuotes {
  final Set<Long> quotedCents = new HashSet<>();

  /** By a price's time, when it was first fetched, also by a lookup. */
  final NavigableMap<Long, Long> firstFetchedMillis = new TreeMap<>();

  /** By the time of the fetch. */
  final NavigableMap<Long, ClosingPriceRule.Fetch> fetches = new TreeMap<>();

  /** The scheduled quotes that were outdated, which no other field has. */
  final List<ClosingPriceRule.Fetch> outdated = new ArrayList<>();

  /** By the log time of a fill, the latest quote then. */
  final NavigableMap<Long, AuditEvent.QuoteServer> fills = new TreeMap<>();

  /** Splits and settlements, oldest first. */
  final List<Action> actions = new ArrayList<>();

  /** Null before the first. */
  AuditEvent.QuoteServer latest;

  /** Both times are inclusive. */
  List<Action> actionsBetween(long fromMillis, long toMillis) {
    return actions.stream()
        .filter(
            each -> each.getCreatedMillis() >= fromMillis && each.getCreatedMillis() <= toMillis)
        .toList();
  }
}
