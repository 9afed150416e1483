package io.rialto.client.cli;

import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.Position;
import io.rialto.proto.calls.PriceWarning;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.shape.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Portfolios and rankings for people, with the age of their prices at {@code nowMillis}. */
record ValueText(long nowMillis) {
  private static final String UNKNOWN = "unknown";

  /** Log time alone would make an idle cluster's prices look new. */
  static ValueText at(long logTimeMillis) {
    return new ValueText(Math.max(logTimeMillis, System.currentTimeMillis()));
  }

  List<String> portfolio(Portfolio account) {
    List<String> lines = new ArrayList<>();
    String age = age(account.getPriceTimeMillis());
    lines.add(account.getUser() + source(account.getPriceSource()));
    lines.add(
        figure("value", money(account.hasValueCents(), account.getValueCents()))
            + (age.isEmpty() ? "" : "   prices up to " + age + " old"));
    lines.add(figure("cash", Money.format(account.getCashCents())));
    lines.add(
        figure("available cash", money(account.hasAvailableCents(), account.getAvailableCents())));
    lines.add(
        figure(
            "gross deposits",
            money(account.hasGrossDepositsCents(), account.getGrossDepositsCents())));
    lines.add(
        figure(
            "net deposits", money(account.hasNetDepositsCents(), account.getNetDepositsCents())));
    lines.add(
        figure("realized profit", signed(account.hasRealizedCents(), account.getRealizedCents())));
    lines.add(
        figure(
            "unrealized profit",
            signed(account.hasUnrealizedCents(), account.getUnrealizedCents())));
    lines.add(figure("profit", signed(account.hasProfitCents(), account.getProfitCents())));
    lines.add(figure("return", percent(account)));
    if (account.getPositionsCount() > 0) {
      lines.add("");
      lines.addAll(
          CallText.figures(
              List.of(
                  "symbol",
                  "shares",
                  "cost",
                  "price",
                  "price age",
                  "value",
                  "unrealized",
                  "status"),
              account.getPositionsList().stream().map(this::cells).toList(),
              1));
    }
    return lines;
  }

  List<String> ranking(RankingPage ranking) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (ranking.getClosing().getFinal() ? "final ranking, log index " : "log index ")
            + ranking.getLogIndex()
            + ", "
            + Moments.dateTime(ranking.getTimeMillis())
            + source(ranking.getPriceSource()));
    lines.addAll(
        CallText.figures(
            List.of(
                "rank",
                "user",
                "return",
                "value",
                "profit",
                "net deposits",
                "price age",
                "change",
                "previous rank"),
            ranking.getAccountsList().stream().map(this::cells).toList(),
            2));
    if (ranking.getPreviousClosingMillis() != 0) {
      lines.add(
          "change: of the return, since the closing of "
              + Moments.dateTime(ranking.getPreviousClosingMillis()));
    }
    unranked(ranking).ifPresent(lines::add);
    warnings(ranking).ifPresent(lines::add);
    return lines;
  }

  /** Counts and names the held stocks whose price is in doubt; empty if the page names none. */
  static Optional<String> warnings(RankingPage ranking) {
    if (ranking.getWarningsCount() == 0) {
      return Optional.empty();
    }
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    for (PriceWarning warning : ranking.getWarningsList()) {
      byReason
          .computeIfAbsent(warning.getReason(), reason -> new ArrayList<>())
          .add(warning.getSymbol());
    }
    List<String> parts = new ArrayList<>();
    byReason.forEach(
        (reason, symbols) ->
            parts.add(symbols.size() + " " + reason + " (" + String.join(" ", symbols) + ")"));
    long unnamed = ranking.getWarningsTotal() - ranking.getWarningsCount();
    if (unnamed > 0) {
      parts.add("and " + unnamed + " more");
    }
    return Optional.of("held stocks whose price is in doubt: " + String.join(", ", parts));
  }

  /** Why some accounts have no rank; empty if all have one. */
  static Optional<String> unranked(RankingPage ranking) {
    return ranking.getAccountsList().stream()
        .filter(account -> account.getRank() == 0)
        .findFirst()
        .map(
            first ->
                "no rank: an account such as "
                    + first.getPortfolio().getUser()
                    + " has no known deposits, or a position without a price, as after a split");
  }

  private List<String> cells(RankedAccount ranked) {
    Portfolio account = ranked.getPortfolio();
    return List.of(
        ranked.getRank() == 0 ? "-" : Long.toString(ranked.getRank()),
        account.getUser(),
        percent(account),
        money(account.hasValueCents(), account.getValueCents()),
        signed(account.hasProfitCents(), account.getProfitCents()),
        money(account.hasNetDepositsCents(), account.getNetDepositsCents()),
        age(account.getPriceTimeMillis()),
        ranked.hasReturnChangePpm() ? percent(ranked.getReturnChangePpm()) : "",
        ranked.getPreviousRank() == 0 ? "" : Long.toString(ranked.getPreviousRank()));
  }

  private List<String> cells(Position position) {
    return List.of(
        position.getSymbol(),
        Long.toString(position.getShares()),
        money(position.hasCostCents(), position.getCostCents()),
        money(position.hasPriceCents(), position.getPriceCents()),
        age(position.getPriceTimeMillis()),
        money(position.hasValueCents(), position.getValueCents()),
        signed(position.hasUnrealizedCents(), position.getUnrealizedCents()),
        position.getHalted() ? "halted" : "");
  }

  private String age(long priceTimeMillis) {
    if (priceTimeMillis == 0) {
      return "";
    }
    Duration age = Duration.ofMillis(Math.max(0, nowMillis - priceTimeMillis));
    if (age.toHours() >= 2) {
      return age.toDays() >= 2 ? age.toDays() + "d" : age.toHours() + "h";
    }
    return age.toMinutes() >= 2 ? age.toMinutes() + "m" : age.toSeconds() + "s";
  }

  private static String source(String name) {
    return switch (name) {
      case "" -> "";
      case "simulated" -> ", simulated prices";
      case "quote-server" -> ", prices from the course's quote server or its simulator";
      default -> ", prices from " + name;
    };
  }

  private static String figure(String name, String value) {
    return String.format(Locale.ROOT, "  %-17s %16s", name, value);
  }

  private static String percent(Portfolio account) {
    return account.hasReturnPpm() ? percent(account.getReturnPpm()) : UNKNOWN;
  }

  private static String percent(long ppm) {
    return (ppm > 0 ? "+" : "") + GroupJson.percent(ppm) + "%";
  }

  private static String signed(boolean isKnown, long cents) {
    return (cents > 0 ? "+" : "") + money(isKnown, cents);
  }

  private static String money(boolean isKnown, long cents) {
    return isKnown ? Money.format(cents) : UNKNOWN;
  }
}
