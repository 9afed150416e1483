package io.rialto.node.model;

import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.model.NaiveCalls.Verdict;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.RulesOrBuilder;
import io.rialto.proto.calls.SetRulesRequest;
import java.time.Duration;
import java.util.List;

/**
 * The settings of docs/concepts/group-rules.md, and what they forbid. An empty reason forbids
 * nothing.
 */
final class NaiveGroup {
  static final String CLOSED = "CONTEST_CLOSED";

  Rules settings =
      Rules.newBuilder()
          .setClientIdRetentionMillis(Duration.ofDays(30).toMillis())
          .setDeposits("anyone")
          .setFills("latest-price")
          .setRanking("staff")
          .setMarketOrderWaitMillis(Duration.ofDays(5).toMillis())
          .setPriceIntervalMillis(Duration.ofMinutes(1).toMillis())
          .setSourceDelayMillis(Duration.ofMinutes(30).toMillis())
          .build();

  private final NaiveRules rules;

  NaiveGroup(NaiveRules rules) {
    this.rules = rules;
  }

  boolean isNextPrice() {
    return settings.getFills().equals("next-price");
  }

  boolean mayTransfer(String caller) {
    return caller.isEmpty() || !settings.getDeposits().equals("administrators");
  }

  static boolean isAfterClose(RulesOrBuilder rules, long millis) {
    return rules.getClosesMillis() > 0 && millis > rules.getClosesMillis();
  }

  /** Why nobody trades at this time. */
  static String outsideHours(Rules rules, long millis) {
    if (millis < rules.getOpensMillis()) {
      return "CONTEST_NOT_OPEN";
    }
    return isAfterClose(rules, millis) ? CLOSED : "";
  }

  /** For deposits and withdrawals. */
  boolean isClosedTo(String caller, long now) {
    return !caller.isEmpty() && isAfterClose(settings, now);
  }

  Verdict set(SetRulesRequest request, long now) {
    Rules.Builder next = settings.toBuilder();
    request
        .getAllFields()
        .forEach(
            (field, value) ->
                next.setField(Rules.getDescriptor().findFieldByName(field.getName()), value));
    if (request.getClosesMillis() == -1) {
      next.setClosesMillis(isAfterClose(settings, now) ? settings.getClosesMillis() : now);
    }
    if (next.getDailyClosing().isEmpty() && next.getOpensMillis() + next.getClosesMillis() > 0) {
      next.setDailyClosing("22:00Z");
    }
    if (next.getClosesMillis() != settings.getClosesMillis() && isAfterClose(next, now)) {
      return Verdict.rejected("CLOSE_IN_THE_PAST");
    }
    if (isAfterClose(next, next.getOpensMillis())) {
      return Verdict.rejected("CLOSE_BEFORE_OPEN");
    }
    if (next.getSourceDelayMillis() < next.getPriceIntervalMillis()) {
      return Verdict.rejected("DELAY_BELOW_INTERVAL");
    }
    if (request.getFills().equals("next-price")
        && !isNextPrice()
        && rules.quotes().lacksTimesOfDay()) {
      return Verdict.rejected("NO_SOURCE_TIME");
    }
    if (next.getPositionLimitPercent() > 0 && next.getStartingCashCents() == 0) {
      return Verdict.rejected("LIMIT_WITHOUT_CASH");
    }
    settings = next.build();
    return Verdict.done(settings);
  }

  /** The price is that of a buy, or 0. */
  String forbids(String user, String symbol, long price) {
    if (rules.actions.isResetting(user)) {
      return "ACCOUNT_RESETTING";
    }
    if (rules.halts.isHalted(symbol)) {
      return "SYMBOL_HALTED";
    }
    return price > 0 && price < settings.getMinimumPriceCents() ? "PRICE_BELOW_MINIMUM" : "";
  }

  String forbids(Command command, long now) {
    String user = command.user();
    String symbol = command.symbol();
    return switch (command.kind()) {
      case ADD -> forbids(user, "", 0);
      case BUY -> {
        NaiveQuotes.Held quote = rules.quotes().valid(symbol, now);
        yield forbidsTrade(user, symbol, quote == null ? 0 : quote.priceCents());
      }
      case SET_BUY_TRIGGER -> forbidsTrade(user, symbol, command.amountCents());
      case SELL, SET_BUY_AMOUNT, SET_SELL_AMOUNT, SET_SELL_TRIGGER -> forbidsTrade(user, symbol, 0);
      case COMMIT_BUY -> forbidsCommit(user, rules.accounts.get(user).pendingBuys);
      case COMMIT_SELL -> forbidsCommit(user, rules.accounts.get(user).pendingSells);
      case QUOTE,
          CANCEL_BUY,
          CANCEL_SELL,
          CANCEL_SET_BUY,
          CANCEL_SET_SELL,
          DUMPLOG,
          DISPLAY_SUMMARY ->
          "";
    };
  }

  private String forbidsCommit(String user, List<PendingOrder> pending) {
    if (pending.isEmpty()) {
      return forbidsTrade(user, "", 0);
    }
    PendingOrder order = pending.get(pending.size() - 1);
    return forbidsTrade(
        user, order.symbol(), order.kind() == CommandKind.BUY ? order.priceCents() : 0);
  }

  private String forbidsTrade(String user, String symbol, long price) {
    String outside = outsideHours(settings, rules.now());
    if (!outside.isEmpty()) {
      return outside;
    }
    return isNextPrice() ? "USE_ORDERS" : forbids(user, symbol, price);
  }
}
