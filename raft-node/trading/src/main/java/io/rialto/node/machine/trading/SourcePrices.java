package io.rialto.node.machine.trading;

import io.rialto.proto.calls.PricePoint;
import java.util.List;
import java.util.Map;

/**
 * What a quote proxy has answered to a query's {@linkplain PathWish wishes}. It was fetched before
 * the query's view was taken, so it reaches a reply only through {@link ShownPrices}.
 *
 * @param source the name of the proxy's source, and {@code priceModel} its model; empty if unknown
 * @param startMillis of the market simulator; 0 if there is no path
 * @param isIncomplete whether the proxy did not answer
 */
public record SourcePrices(
    String source,
    String priceModel,
    long startMillis,
    Map<String, OfSymbol> bySymbol,
    boolean isIncomplete) {
  /**
   * The answers for one symbol.
   *
   * @param chart the simulator's path, oldest first
   * @param lastDay the same in two points that are 24 hours apart
   * @param previousCloseCents a provider's, or 0; it came with the price of {@code seenMillis}
   */
  public record OfSymbol(
      List<PricePoint> chart, List<PricePoint> lastDay, long previousCloseCents, long seenMillis) {
    public static final OfSymbol NONE = new OfSymbol(List.of(), List.of(), 0, 0);
  }

  OfSymbol of(String symbol) {
    return bySymbol.getOrDefault(symbol, OfSymbol.NONE);
  }
}
