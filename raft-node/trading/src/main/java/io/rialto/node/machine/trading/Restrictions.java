package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Outcome;
import java.util.Optional;

/**
 * What the settings, halts and running resets forbid. Both the 16 commands and typed calls ask
 * here.
 */
record Restrictions(Settings settings, Halts halts, Actions actions, QuoteBoard quotes) {
  static final String SYMBOL_HALTED = "SYMBOL_HALTED";

  /** Of an ADD, a deposit or a withdrawal; the caller is empty for an administrator. */
  Optional<Answer> onTransferBy(String caller) {
    return caller.isEmpty() || settings.rules().getDeposits().equals(Settings.ANYONE)
        ? Optional.empty()
        : Optional.of(
            Answer.rejected(
                Outcome.PERMISSION_DENIED,
                "in this cluster, only administrators deposit and withdraw"));
  }

  Optional<Answer> onAccount(String user) {
    return actions.isResetting(user)
        ? Optional.of(
            CallReply.rejected("ACCOUNT_RESETTING", "the account of " + user + " is being reset"))
        : Optional.empty();
  }

  Optional<Answer> onSymbol(String symbol) {
    return halts
        .of(symbol)
        .map(
            halt ->
                CallReply.rejected(
                    SYMBOL_HALTED,
                    "trading in " + halt.getSymbol() + " is halted (" + halt.getReason() + ")"));
  }

  /** A price of 0 is none yet. */
  Optional<Answer> onBuyAt(long priceCents) {
    long minimumCents = settings.rules().getMinimumPriceCents();
    return priceCents > 0 && priceCents < minimumCents
        ? Optional.of(belowMinimum(priceCents, minimumCents))
        : Optional.empty();
  }

  static Answer belowMinimum(long priceCents, long minimumCents) {
    return CallReply.rejected(
        "PRICE_BELOW_MINIMUM",
        Cents.text(priceCents)
            + " is below the minimum price for buys, "
            + Cents.text(minimumCents));
  }

  /** Of one of the 16 commands. The account is null only for an ADD. */
  Optional<Answer> on(Execution execution, Account account, String caller) {
    String symbol = execution.symbol();
    return switch (execution.command().kind()) {
      case ADD -> onTransferBy(caller).or(() -> onAccount(execution.command().user()));
      case BUY -> onTrade(account, symbol, validPriceCents(execution));
      case SET_BUY_AMOUNT -> onTrade(account, symbol, execution.terms().limitCents());
      case SET_BUY_TRIGGER -> onTrade(account, symbol, execution.amountCents());
      case SELL, SET_SELL_AMOUNT, SET_SELL_TRIGGER -> onTrade(account, symbol, 0);
      case COMMIT_BUY -> onCommit(account, Side.BUY, execution);
      case COMMIT_SELL -> onCommit(account, Side.SELL, execution);
      case QUOTE,
          CANCEL_BUY,
          CANCEL_SELL,
          CANCEL_SET_BUY,
          CANCEL_SET_SELL,
          DUMPLOG,
          DISPLAY_SUMMARY ->
          Optional.empty();
    };
  }

  private long validPriceCents(Execution execution) {
    HeldQuote quote = quotes.newest(execution.symbol());
    return quote != null && quote.isValidAt(execution.moment()) ? quote.priceCents() : 0;
  }

  private Optional<Answer> onCommit(Account account, Side side, Execution execution) {
    PendingOrder order = account.pending(side, execution.terms().order());
    return order == null
        ? onTrade(account, "", 0)
        : onTrade(account, order.symbol(), side == Side.BUY ? order.priceCents() : 0);
  }

  private Optional<Answer> onTrade(Account account, String symbol, long buyPriceCents) {
    if (settings.isNextPrice()) {
      return Optional.of(
          CallReply.rejected(
              "USE_ORDERS",
              "this cluster fills at the next price, so place a market, limit or stop order instead: rialto orders place"));
    }
    return onAccount(account.user()).or(() -> onSymbol(symbol)).or(() -> onBuyAt(buyPriceCents));
  }
}
