package io.rialto.node.model;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.EventCursor;
import io.rialto.node.machine.trading.Queries;
import io.rialto.node.machine.trading.Summary;
import io.rialto.proto.calls.Event;
import java.util.Map;
import java.util.TreeMap;

/** Begins with everyone's summaries and their cursor, and keeps the balances up by events alone. */
record FeedConsumer(Map<String, Long> balances, String cursor) {
  static FeedConsumer beginningAt(StateReader state) {
    FeedConsumer consumer = new FeedConsumer(new TreeMap<>(), EventCursor.ofSummary(state));
    AccountReader.users(
        state,
        user -> {
          Summary summary = AccountReader.summary(state, user);
          consumer.add(user + " cash", summary.cashCents(), summary.reservedCents());
          summary
              .holdings()
              .forEach(
                  line -> consumer.add(user + " " + line.symbol(), line.shares(), line.reserved()));
          return true;
        });
    return consumer;
  }

  /** To be called once. */
  Map<String, Long> caughtUp(StateReader state) {
    for (Event event : new Queries(state).events("", cursor)) {
      add(event.getUser() + " cash", event.getCashChangeCents(), event.getReservedChangeCents());
      add(
          event.getUser() + " " + event.getSymbol(),
          event.getSharesChange(),
          event.getReservedSharesChange());
    }
    return balances;
  }

  private void add(String what, long free, long reserved) {
    balances.merge(what, free, Long::sum);
    balances.merge(what + " reserved", reserved, Long::sum);
    balances.values().removeIf(balance -> balance == 0);
  }
}
