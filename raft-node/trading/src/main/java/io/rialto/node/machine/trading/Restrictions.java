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
  Optional<Answer> onTransferBy(String caller, long nowMillis) {
    if (caller.isEmpty()) {
      return Optional.empty();
    }
    return settings.rules().getDeposits().equals(Settings.ANYONE)
        ? afterClose(nowMillis)
        : Optional.of(
            Answer.rejected(
                Outcome.PERMISSION_DENIED,
                "in this cluster, only administrators deposit and withdraw"));
  }

  /** Of a trade. */
  Optional<Answer> onTime(long nowMillis) {
    return nowMillis < settings.rules().getOpensMillis()
        ? Optional.of(CallReply.rejected("CONTEST_NOT_OPEN", "the contest has not opened yet"))
        : afterClose(nowMillis);
  }

  private Optional<Answer> afterClose(long nowMillis) {
    return settings.hours().isClosedAt(nowMillis)
        ? Optional.of(CallReply.rejected(ContestHours.CLOSED, "the contest is closed"))
        : Optional.empty();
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
      case ADD ->
          onTransferBy(caller, execution.moment().logTimeMillis())
              .or(() -> onAccount(execution.command().user()));
      case BUY -> onTrade(execution, symbol, validPriceCents(execution));
      case SET_BUY_AMOUNT -> onTrade(execution, symbol, execution.terms().limitCents());
      case SET_BUY_TRIGGER -> onTrade(execution, symbol, execution.amountCents());
      case SELL, SET_SELL_AMOUNT, SET_SELL_TRIGGER -> onTrade(execution, symbol, 0);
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
        ? onTrade(execution, "", 0)
        : onTrade(execution, order.symbol(), side == Side.BUY ? order.priceCents() : 0);
  }

  private Optional<Answer> onTrade(Execution execution, String symbol, long buyPriceCents) {
    Optional<Answer> outside = onTime(execution.moment().logTimeMillis());
    if (outside.isPresent()) {
      return outside;
    }
    if (settings.isNextPrice()) {
      return Optional.of(
          CallReply.rejected(
              "USE_ORDERS",
              "this cluster fills at the next price, so place a market, limit or stop order instead: rialto orders place"));
    }
    return onAccount(execution.command().user())
        .or(() -> onSymbol(symbol))
        .or(() -> onBuyAt(buyPriceCents));
  }
}
