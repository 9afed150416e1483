package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.PricePoint;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.shape.SymbolRules;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows a symbol's prices over a day, a week or a month. */
final class GetPriceSeries implements CallRule.OfQuery<GetPriceSeriesRequest> {
  private static final String DAY = "day";
  private static final String WEEK = "week";
  private static final String MONTH = "month";

  @Override
  public Class<GetPriceSeriesRequest> requestType() {
    return GetPriceSeriesRequest.class;
  }

  @Override
  public Optional<String> fault(GetPriceSeriesRequest request) {
    return SymbolRules.EXCHANGE
        .check(request.getSymbol())
        .or(() -> FieldChecks.oneOf("range", range(request), List.of(DAY, WEEK, MONTH)))
        .or(() -> FieldChecks.unless(request.getUntilMillis() >= 0, "until must be after 1970"));
  }

  private static String range(GetPriceSeriesRequest request) {
    return request.getRange().isEmpty() ? DAY : request.getRange();
  }

  static long lengthMillis(GetPriceSeriesRequest request) {
    return switch (range(request)) {
      case MONTH -> 30 * Settings.DAY_MILLIS;
      case WEEK -> 7 * Settings.DAY_MILLIS;
      default -> Settings.DAY_MILLIS;
    };
  }

  static long untilMillis(GetPriceSeriesRequest request, long nowMillis) {
    return request.getUntilMillis() == 0
        ? nowMillis
        : Math.min(request.getUntilMillis(), nowMillis);
  }

  @Override
  public Answer answer(GetPriceSeriesRequest request, QueryContext context) {
    String symbol = request.getSymbol().toUpperCase(Locale.ROOT);
    SourcePrices fetched = context.sourcePrices();
    ShownPrices prices = new ShownPrices(context.state(), fetched);
    ShownPrices.OfSymbol shown = prices.of(symbol);
    List<PricePoint> allLogged = shown.logged();
    long untilMillis = untilMillis(request, prices.nowMillis());
    if (request.getUntilMillis() == 0 && shown.path().isEmpty() && !allLogged.isEmpty()) {
      // On a Sunday, the day's chart is Friday's.
      long newestMillis = allLogged.get(allLogged.size() - 1).getTimeMillis();
      untilMillis = newestMillis < untilMillis - lengthMillis(request) ? newestMillis : untilMillis;
    }
    PriceSeries.Builder series =
        PriceSeries.newBuilder()
            .setSymbol(symbol)
            .setName(context.companies().find(symbol).map(Company::getName).orElse(""))
            .setRange(range(request))
            .setFromMillis(Math.max(0, untilMillis - lengthMillis(request)))
            .setUntilMillis(untilMillis)
            .setSource(shown.label().source())
            .setPriceModel(shown.label().priceModel())
            .setIncomplete(fetched.isIncomplete());
    List<PricePoint> path =
        shown.path().stream().filter(point -> covers(series, point.getTimeMillis())).toList();
    for (PricePoint point : path) {
      if (point.getTimeMillis() < fetched.startMillis()) {
        series.addBeforeStart(point);
      } else {
        series.addSimulated(point);
      }
    }
    List<PricePoint> logged =
        allLogged.stream().filter(point -> covers(series, point.getTimeMillis())).toList();
    logged.stream()
        .skip(Math.max(0, logged.size() + path.size() - MachineLimits.SERIES_POINTS_MAX))
        .forEach(series::addLogged);
    Stream.concat(path.stream(), logged.stream())
        .map(PricePoint::getTimeMillis)
        .max(Long::compare)
        .flatMap(shown::previousCloseCents)
        .ifPresent(series::setPreviousCloseCents);
    return CallReply.done(series.build());
  }

  private static boolean covers(PriceSeries.Builder series, long millis) {
    return millis >= series.getFromMillis() && millis <= series.getUntilMillis();
  }
}
