package io.rialto.client.cli;

import io.rialto.client.sdk.Prices;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.shape.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Companies and prices over time for people. */
final class MarketText {
  /** With the lines around them, they fit on one screen. */
  private static final int PRICE_ROWS_MAX = 30;

  /** Escape sequences, line breaks, and the marks that turn the direction of text. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]+");

  private static final String INCOMPLETE =
      "incomplete: the price source did not answer, so this is only what the log holds";

  private MarketText() {}

  static List<String> companies(CompanyList list) {
    List<String> lines =
        CallText.figures(
            List.of("symbol", "name", "sector", "price", "day", "as of"),
            list.getCompaniesList().stream().map(MarketText::cells).toList(),
            3);
    if (list.getCompaniesList().stream().anyMatch(Company::hasPriceCents)) {
      lines.add(source(Prices.areSimulated(list), list.getSource()));
    }
    if (list.getIncomplete()) {
      lines.add(INCOMPLETE);
    }
    return lines;
  }

  private static List<String> cells(Company company) {
    boolean hasPrice = company.hasPriceCents();
    return List.of(
        printable(company.getSymbol()),
        printable(company.getName()),
        company.getSector(),
        hasPrice ? Money.format(company.getPriceCents()) : "",
        hasPrice && company.hasPreviousCloseCents()
            ? change(company.getPreviousCloseCents(), company.getPriceCents())
            : "",
        company.hasPriceTimeMillis() ? Moments.dateTime(company.getPriceTimeMillis()) : "");
  }

  private static String change(long fromCents, long toCents) {
    return fromCents == 0
        ? ""
        : String.format(Locale.ROOT, "%+.2f%%", 100.0 * (toCents - fromCents) / fromCents);
  }

  static List<String> prices(PriceSeries series) {
    List<Prices.Point> points = Prices.pointsWithBeforeStart(series);
    List<Prices.Point> shown = thinned(points);
    List<String> lines = new ArrayList<>();
    lines.add(title(series));
    lines.addAll(
        CallText.figures(
            List.of("time", "origin", "price"), shown.stream().map(MarketText::cells).toList(), 2));
    if (shown.size() < points.size()) {
      lines.add(shown.size() + " of " + points.size() + " points; --json has all");
    }
    if (series.hasPreviousCloseCents()) {
      lines.add("previous close: " + Money.format(series.getPreviousCloseCents()));
    }
    if (series.getBeforeStartCount() > 0) {
      lines.add("invented: before the simulator's start, so nobody could trade at that price");
    }
    if (!points.isEmpty() || series.hasPreviousCloseCents()) {
      lines.add(source(Prices.areSimulated(series), series.getSource()));
    }
    if (series.getIncomplete()) {
      lines.add(INCOMPLETE);
    }
    if (series.getName().isEmpty()) {
      lines.add("no list of companies has this symbol; `rialto companies NAME` finds a ticker");
    }
    return lines;
  }

  private static String title(PriceSeries series) {
    String name = series.getName().isEmpty() ? "" : " (" + series.getName() + ")";
    return printable(series.getSymbol() + name)
        + ", the "
        + series.getRange()
        + " until "
        + Moments.dateTime(series.getUntilMillis());
  }

  /** The last point of each of some equal spans of time. */
  private static List<Prices.Point> thinned(List<Prices.Point> points) {
    if (points.size() <= PRICE_ROWS_MAX) {
      return points;
    }
    long firstMillis = points.get(0).timeMillis();
    long spanMillis =
        (points.get(points.size() - 1).timeMillis() - firstMillis) / PRICE_ROWS_MAX + 1;
    Map<Long, Prices.Point> bySpan = new TreeMap<>();
    points.forEach(point -> bySpan.put((point.timeMillis() - firstMillis) / spanMillis, point));
    return List.copyOf(bySpan.values());
  }

  private static List<String> cells(Prices.Point point) {
    String origin =
        switch (point.origin()) {
          case LOGGED -> "logged";
          case SIMULATED -> "simulated";
          case BEFORE_START -> "invented";
        };
    return List.of(Moments.dateTime(point.timeMillis()), origin, Money.format(point.priceCents()));
  }

  private static String source(Optional<Boolean> areSimulated, String name) {
    return areSimulated
        .map(
            simulated ->
                simulated
                    ? "simulated prices, not those of the real market"
                    : "prices from " + printable(name))
        .orElse("the source of these prices is unknown, so they may be simulated");
  }

  /** A name can come from a provider. */
  private static String printable(String text) {
    return UNPRINTABLE.matcher(text).replaceAll(" ");
  }
}
