package io.rialto.client.console;

import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.ValueHistory;
import java.time.Instant;
import java.util.List;

/** Replies for a class of 20 that trades for six weeks in New York. Gus is 15th, and holds AAPL. */
final class ScriptedContest {
  static final long HOUR = 3_600_000;
  static final long DAY = 24 * HOUR;
  static final long OPENS = Instant.parse("2030-04-01T13:30:00Z").toEpochMilli();
  static final long CLOSES = Instant.parse("2030-05-10T20:05:00Z").toEpochMilli();
  static final long CASH_CENTS = 100_000_00;

  /** When the market closes, on a day in the fifth week and on the last day. */
  static final long THURSDAY = Instant.parse("2030-05-02T20:00:00Z").toEpochMilli();

  static final long FRIDAY = THURSDAY + 8 * DAY;

  private static final List<String> USERS =
      List.of(
          "maya", "bob2", "priya", "leo", "ann", "diego", "yuki", "omar", "zoe", "finn", "nora",
          "sam", "ivy", "theo", "gus", "lena", "kofi", "bob", "tess", "max");

  private ScriptedContest() {}

  static Rules.Builder rules() {
    return Rules.newBuilder().setOpensMillis(OPENS).setClosesMillis(CLOSES);
  }

  /** The account's feed. */
  static String account(long nowMillis) {
    String invested =
        """
        {"life": "1", "logIndex": 9, "logTime": NOW,
         "quotes": [{"symbol": "AAPL", "price": "206.00", "time": NOW, "sourceTime": THURSDAY}],
         "accounts": [{"cash": "40000.00", "available": "40000.00", "reserved": "0.00",
           "holdings": [{"symbol": "AAPL", "shares": 300, "available": 300, "reserved": 0}]}]}
        """;
    String unused =
        """
        {"life": "1", "logIndex": 9, "logTime": NOW, "quotes": [],
         "accounts": [{"cash": "100000.00", "available": "100000.00", "reserved": "0.00", "holdings": []}]}
        """;
    return (nowMillis < OPENS ? unused : invested)
        .replace("NOW", Long.toString(nowMillis))
        .replace("THURSDAY", Long.toString(THURSDAY));
  }

  static Portfolio.Builder portfolio(long priceCents, long priceMillis) {
    long profitCents = 300 * (priceCents - 200_00);
    Portfolio.Builder portfolio = Portfolio.newBuilder();
    portfolio
        .addPositionsBuilder()
        .setSymbol("AAPL")
        .setShares(300)
        .setCostCents(60_000_00)
        .setPriceCents(priceCents)
        .setPriceTimeMillis(priceMillis)
        .setValueCents(300 * priceCents)
        .setUnrealizedCents(profitCents);
    return portfolio
        .setCashCents(40_000_00)
        .setValueCents(CASH_CENTS + profitCents)
        .setGrossDepositsCents(CASH_CENTS)
        .setNetDepositsCents(CASH_CENTS)
        .setProfitCents(profitCents)
        .setUnrealizedCents(profitCents)
        .setRealizedCents(0)
        .setPriceTimeMillis(priceMillis);
  }

  /** Nothing has changed since the day's own closing. */
  static RankingPage.Builder ranking(long priceCents, long priceMillis) {
    RankingPage.Builder ranking = RankingPage.newBuilder().setTotal(USERS.size());
    for (int rank = 1; rank <= USERS.size(); rank++) {
      ranking
          .addAccountsBuilder()
          .setRank(rank)
          .setPreviousRank(rank)
          .setProfitChangeCents(0)
          .setBaselineRank(rank % 2 == 0 ? rank - 1 : rank + 1)
          .setBaselineProfitChangeCents(rank * (rank % 2 == 0 ? -17_30L : 26_00L))
          .setPortfolio(
              portfolio(priceCents + (15 - rank) * 2_13L, priceMillis)
                  .setUser(USERS.get(rank - 1)));
    }
    return ranking
        .setTimeMillis(priceMillis + 3 * HOUR)
        .setPriceTimeMillis(priceMillis)
        .setPreviousClosingMillis(priceMillis + HOUR)
        .setBaselineClosingMillis(priceMillis + HOUR - DAY);
  }

  /** A closing for each day up to this price. */
  static ValueHistory.Builder values(long priceCents, long priceMillis) {
    ValueHistory.Builder history = ValueHistory.newBuilder();
    for (long back = (priceMillis - OPENS) / DAY; back >= 0; back--) {
      long millis = priceMillis - back * DAY;
      history
          .addValuesBuilder()
          .setTimeMillis(Math.min(CLOSES, millis + HOUR))
          .setFinal(millis == FRIDAY)
          .setPortfolio(
              portfolio(priceCents - 20 * back - (110 * back * back) % 270, millis)
                  .clearPositions());
    }
    return history;
  }

  static ClosingPage.Builder closing(String status) {
    ClosingPage.Builder page = ClosingPage.newBuilder().setTimeMillis(CLOSES + DAY);
    page.getClosingBuilder().setNumber(40).setFinal(true).setStatus(status).setSymbols(7);
    for (String symbol : List.of("AAPL", "AMZN", "FB", "KO", "MSFT", "NFLX", "NVDA")) {
      long cents = 210_00 + 31_07L * page.getPricesCount();
      page.addPricesBuilder().setSymbol(symbol).setPriceCents(cents).setPriceTimeMillis(FRIDAY);
    }
    return page;
  }
}
