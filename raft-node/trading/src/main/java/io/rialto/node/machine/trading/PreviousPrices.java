package io.rialto.node.machine.trading;

import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The prices of the closing before the final one, converted for the splits since. One thread. */
final class PreviousPrices {
  /** Behind more actions, a stock that was split is offered no price. */
  private static final int ACTIONS_READ_MAX = 10_000;

  private final ClosingRows rows;
  private final long nowMillis;

  /** Null if there is none. */
  private final Closing previous;

  /** The splits and settlements since, by stock and newest first; null until they are needed. */
  private Map<String, List<Action>> actions;

  private int actionsRead;

  /**
   * @param nowMillis for a command, the time of its entry, by which receipts may have expired
   */
  PreviousPrices(ClosingRows rows, Closing closing, long nowMillis) {
    this.rows = rows;
    this.nowMillis = nowMillis;
    previous = rows.newestStored(stored -> stored.getNumber() < closing.getNumber()).orElse(null);
  }

  Optional<Listing.Price> of(ClosingStock stock) {
    return Optional.ofNullable(previous)
        .flatMap(closing -> rows.stock(closing, stock.symbol()))
        .flatMap(ClosingStock::best)
        .flatMap(price -> converted(stock.symbol(), price));
  }

  private Optional<Listing.Price> converted(String stock, Listing.Price price) {
    if (actions == null) {
      actions = new TreeMap<>();
      ReceiptFolder.ofActions(rows.state())
          .newestFirst("", receipt -> read(ReceiptFolder.actionIn(receipt)));
    }
    List<Action> since = actions.getOrDefault(stock, List.of());
    // Neither tells alone: a rewind backdates the listing, and receipts expire.
    if (new Listings(rows.state()).of(stock).cutMillis() >= previous.getValuedMillis()
        && (since.isEmpty() || mayLackActions())) {
      return Optional.empty();
    }
    long cents = price.cents();
    for (int place = since.size() - 1; place >= 0; place--) {
      if (!since.get(place).getType().equals(Actions.SPLIT)) {
        return Optional.empty();
      }
      cents = SplitRatio.of(since.get(place)).converted(cents);
    }
    return Optional.of(new Listing.Price(cents, price.timeMillis()));
  }

  /** Returns whether to read the next older one. */
  private boolean read(Action action) {
    if (LogPosition.ofOwnId(action.getId()).index() <= previous.getLogIndex()) {
      return false;
    }
    if (action.getReason().isEmpty()) {
      actions
          .computeIfAbsent(SymbolSpelling.canonical(action.getSymbol()), stock -> new ArrayList<>())
          .add(action);
    }
    return ++actionsRead < ACTIONS_READ_MAX;
  }

  private boolean mayLackActions() {
    long ageMillis = nowMillis - previous.getValuedMillis();
    return actionsRead == ACTIONS_READ_MAX
        || ageMillis >= Settings.in(rows.state()).getClientIdRetentionMillis();
  }
}
