package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The prices of the closing before the final one, converted for the splits since. One thread. */
final class PreviousPrices {
  /** Behind more actions, a stock that was split is offered no price. */
  private static final int ACTIONS_READ_MAX = 10_000;

  private final ClosingRows rows;

  /** Null if there is none. */
  private final Closing previous;

  /** Newest first; null until a stock needs them. */
  private List<Action> actions;

  PreviousPrices(ClosingRows rows, Closing closing) {
    this.rows = rows;
    previous = rows.newestStored(stored -> stored.getNumber() < closing.getNumber()).orElse(null);
  }

  Optional<Listing.Price> of(ClosingStock stock) {
    Optional<Listing.Price> price =
        Optional.ofNullable(previous)
            .flatMap(closing -> rows.stock(closing, stock.symbol()))
            .flatMap(ClosingStock::best);
    return price.isEmpty()
            || new Listings(rows.state()).of(stock.symbol()).cutMillis()
                < previous.getValuedMillis()
        ? price
        : converted(stock.symbol(), price.get());
  }

  private Optional<Listing.Price> converted(String stock, Listing.Price price) {
    if (!readAllActions()) {
      return Optional.empty();
    }
    long cents = price.cents();
    for (int place = actions.size() - 1; place >= 0; place--) {
      Action action = actions.get(place);
      if (action.getReason().isEmpty()
          && SymbolSpelling.canonical(action.getSymbol()).equals(stock)) {
        if (!action.getType().equals(Actions.SPLIT)) {
          return Optional.empty();
        }
        cents = SplitRatio.of(action).converted(cents);
      }
    }
    return Optional.of(new Listing.Price(cents, price.timeMillis()));
  }

  /** False if some since the previous closing may be missing, as when their receipts expired. */
  private boolean readAllActions() {
    StateReader state = rows.state();
    if (actions == null) {
      actions = new ArrayList<>();
      ReceiptFolder.ofActions(state)
          .newestFirst(
              "",
              receipt -> {
                Action action = ReceiptFolder.actionIn(receipt);
                return LogPosition.ofOwnId(action.getId()).index() > previous.getLogIndex()
                    && actions.add(action)
                    && actions.size() < ACTIONS_READ_MAX;
              });
    }
    long ageMillis = AppliedMark.read(state).logTimeMillis() - previous.getValuedMillis();
    return actions.size() < ACTIONS_READ_MAX
        && ageMillis < Settings.in(state).getClientIdRetentionMillis();
  }
}
