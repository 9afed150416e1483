package io.rialto.client.cli;

import static io.rialto.client.cli.ResourceJson.list;
import static io.rialto.client.cli.ResourceJson.object;
import static io.rialto.client.cli.ResourceJson.price;
import static io.rialto.client.cli.ResourceJson.text;
import static io.rialto.client.cli.ResourceJson.time;

import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.ActionPage;
import io.rialto.proto.calls.ActionReply;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.ClosingValue;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.HaltReply;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.Position;
import io.rialto.proto.calls.PriceWarning;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.UnhaltedMove;
import io.rialto.proto.calls.ValueHistory;
import io.rialto.proto.shape.Money;
import java.math.BigDecimal;
import java.util.function.LongSupplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Portfolios, rankings, closings, halts and actions, in the manner of {@link ResourceJson}. An
 * unknown figure is null.
 */
public final class GroupJson {
  private GroupJson() {}

  public static ObjectNode of(Portfolio portfolio) {
    return figures(portfolio)
        .put("available", money(portfolio.hasAvailableCents(), portfolio::getAvailableCents))
        .put("priceSource", text(portfolio.getPriceSource()))
        .setAll(list("positions", portfolio.getPositionsList(), GroupJson::of));
  }

  public static ObjectNode of(RankingPage page) {
    ObjectNode json =
        list("accounts", page.getAccountsList(), GroupJson::of)
            .put("next", text(page.getNext()))
            .put("logIndex", page.getLogIndex())
            .put("logTime", page.getTimeMillis())
            .put("total", page.getTotal())
            .put("priceSource", text(page.getPriceSource()))
            .put("previousClosingTime", time(page.getPreviousClosingMillis()))
            .put("baselineClosingTime", time(page.getBaselineClosingMillis()))
            .put("priceTime", time(page.getPriceTimeMillis()))
            .put("warningsTotal", page.getWarningsTotal());
    page.getLeftOutList().forEach(json.putArray("leftOut")::add);
    json.setAll(list("warnings", page.getWarningsList(), GroupJson::of));
    return json.set("closing", page.hasClosing() ? of(page.getClosing()) : null);
  }

  public static ObjectNode of(ClosingPage page) {
    return list("prices", page.getPricesList(), GroupJson::of)
        .put("next", text(page.getNext()))
        .put("logTime", page.getTimeMillis())
        .set("closing", of(page.getClosing()));
  }

  public static ObjectNode of(ClosingPrice price) {
    return object()
        .put("symbol", price.getSymbol())
        .put("status", price.getStatus())
        .put("price", money(price.hasPriceCents(), price::getPriceCents))
        .put("priceTime", time(price.getPriceTimeMillis()))
        .put("problem", text(price.getProblem()))
        .put("doubt", text(price.getDoubt()))
        .put("previousPrice", money(price.hasPreviousPriceCents(), price::getPreviousPriceCents))
        .put("previousPriceTime", time(price.getPreviousPriceTimeMillis()));
  }

  public static ObjectNode of(ValueHistory history) {
    ObjectNode json = list("values", history.getValuesList(), GroupJson::of);
    return history.hasFinalPortfolio()
        ? json.set("finalPortfolio", of(history.getFinalPortfolio()))
        : json;
  }

  public static ObjectNode of(HaltReply reply) {
    return object().set("halt", of(reply.getHalt()));
  }

  public static ObjectNode of(HaltPage page) {
    return list("halts", page.getHaltsList(), GroupJson::of).put("next", text(page.getNext()));
  }

  public static ObjectNode of(Halt halt) {
    return object()
        .put("symbol", halt.getSymbol())
        .put("reason", halt.getReason())
        .put("since", halt.getSinceMillis())
        .put("fromPrice", price(halt.getFromPriceCents()))
        .put("toPrice", price(halt.getToPriceCents()))
        .put("actionId", text(halt.getActionId()));
  }

  public static ObjectNode of(ActionReply reply) {
    return object().set("action", of(reply.getAction()));
  }

  public static ObjectNode of(ActionPage page) {
    return list("actions", page.getActionsList(), GroupJson::of).put("next", text(page.getNext()));
  }

  public static ObjectNode of(Action action) {
    boolean isSplit = action.getType().equals("split");
    return object()
        .put("id", action.getId())
        .put("clientId", action.getClientId())
        .put("type", action.getType())
        .put("user", text(action.getUser()))
        .put("symbol", text(action.getSymbol()))
        .put("newShares", isSplit ? Integer.valueOf(action.getNewShares()) : null)
        .put("oldShares", isSplit ? Integer.valueOf(action.getOldShares()) : null)
        .put("price", priceIn(action, action.getPriceCents()))
        .put("status", action.getStatus())
        .put("reason", text(action.getReason()))
        .put("createdAt", action.getCreatedMillis())
        .put("endedAt", time(action.getEndedMillis()))
        .put("cashPrice", priceIn(action, action.getCashPriceCents()))
        .put("holdings", action.getHoldings())
        .put("orders", action.getOrders())
        .put("cappedHoldings", action.getCappedHoldings())
        .set(
            "boughtAfterMove",
            action.hasBoughtAfterMove() ? of(action.getBoughtAfterMove()) : null);
  }

  private static ObjectNode of(UnhaltedMove move) {
    return object()
        .put("time", move.getTimeMillis())
        .put("fromPrice", Money.format(move.getFromPriceCents()))
        .put("toPrice", Money.format(move.getToPriceCents()));
  }

  static ObjectNode of(RankedAccount account) {
    ObjectNode json = object().put("rank", unlessZero(account.getRank()));
    json.setAll(figures(account.getPortfolio()));
    return json.put("previousRank", unlessZero(account.getPreviousRank()))
        .put("profitChange", money(account.hasProfitChangeCents(), account::getProfitChangeCents))
        .put(
            "returnChangePercent",
            account.hasReturnChangePpm() ? percent(account.getReturnChangePpm()) : null)
        .put("baselineRank", unlessZero(account.getBaselineRank()))
        .put(
            "baselineProfitChange",
            money(account.hasBaselineProfitChangeCents(), account::getBaselineProfitChangeCents))
        .put(
            "baselineReturnChangePercent",
            account.hasBaselineReturnChangePpm()
                ? percent(account.getBaselineReturnChangePpm())
                : null);
  }

  private static ObjectNode of(PriceWarning warning) {
    return object()
        .put("symbol", warning.getSymbol())
        .put("reason", warning.getReason())
        .put("price", money(warning.hasPriceCents(), warning::getPriceCents))
        .put("priceTime", time(warning.getPriceTimeMillis()))
        .put("marketClosed", warning.getMarketClosed());
  }

  public static ObjectNode of(Closing closing) {
    return object()
        .put("number", closing.getNumber())
        .put("time", closing.getTimeMillis())
        .put("final", closing.getFinal())
        .put("status", closing.getStatus())
        .put("waitsUntil", closing.getWaitsUntilMillis())
        .put("symbols", closing.getSymbols())
        .put("waitingSymbols", closing.getWaitingSymbols())
        .put("logIndex", unlessZero(closing.getLogIndex()))
        .put("valuedAt", time(closing.getValuedMillis()))
        .put("accounts", closing.getAccounts())
        .put("unrankedAccounts", closing.getUnrankedAccounts())
        .put("priceSource", text(closing.getPriceSource()))
        .put("roundMillis", unlessZero(closing.getRoundMillis()))
        .put("holdingsStored", closing.getHoldingsStored())
        .put("corrections", closing.getCorrections())
        .put("correctedAt", time(closing.getCorrectedMillis()));
  }

  private static ObjectNode of(ClosingValue value) {
    return object()
        .put("closing", value.getClosing())
        .put("time", value.getTimeMillis())
        .put("final", value.getFinal())
        .setAll(figures(value.getPortfolio()));
  }

  static ObjectNode of(Position position) {
    return object()
        .put("symbol", position.getSymbol())
        .put("shares", position.getShares())
        .put("cost", money(position.hasCostCents(), position::getCostCents))
        .put("price", money(position.hasPriceCents(), position::getPriceCents))
        .put("priceTime", time(position.getPriceTimeMillis()))
        .put("value", money(position.hasValueCents(), position::getValueCents))
        .put("unrealized", money(position.hasUnrealizedCents(), position::getUnrealizedCents))
        .put("halted", position.getHalted());
  }

  private static ObjectNode figures(Portfolio account) {
    return object()
        .put("user", account.getUser())
        .put("cash", Money.format(account.getCashCents()))
        .put("value", money(account.hasValueCents(), account::getValueCents))
        .put("priceTime", time(account.getPriceTimeMillis()))
        .put(
            "grossDeposits", money(account.hasGrossDepositsCents(), account::getGrossDepositsCents))
        .put("netDeposits", money(account.hasNetDepositsCents(), account::getNetDepositsCents))
        .put("realized", money(account.hasRealizedCents(), account::getRealizedCents))
        .put("unrealized", money(account.hasUnrealizedCents(), account::getUnrealizedCents))
        .put("profit", money(account.hasProfitCents(), account::getProfitCents))
        .put("returnPercent", account.hasReturnPpm() ? percent(account.getReturnPpm()) : null);
  }

  private static Long unlessZero(long number) {
    return number == 0 ? null : Long.valueOf(number);
  }

  static String percent(long ppm) {
    return BigDecimal.valueOf(ppm, 4).toPlainString();
  }

  /** Only a settlement can have a price of 0. */
  private static String priceIn(Action action, long cents) {
    return money(cents != 0 || action.getType().equals("settlement"), () -> cents);
  }

  private static String money(boolean isKnown, LongSupplier cents) {
    return isKnown ? Money.format(cents.getAsLong()) : null;
  }
}
