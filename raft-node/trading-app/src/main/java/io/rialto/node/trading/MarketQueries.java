package io.rialto.node.trading;

import com.google.protobuf.Message;
import io.rialto.node.application.Prefetched;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.machine.trading.Companies;
import io.rialto.node.machine.trading.PathWish;
import io.rialto.node.machine.trading.SourcePrices;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.trading.market.CompanyIndex;
import io.rialto.node.trading.market.MarketFeed;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.calls.PricePoint;
import io.rialto.proto.quotes.PastPrices;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.PathRequest;
import io.rialto.proto.shape.SymbolRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Brings the {@link MarketFeed}'s names and past prices to trading's queries. The prices are
 * fetched before a query runs, so that no thread waits for them. Any thread.
 */
record MarketQueries(ReplicatedMachine machine, MarketFeed feed) {
  private record Fetched(SourcePrices prices) implements Prefetched {}

  /** Takes a well-formed request, and never fails. */
  CompletableFuture<Prefetched> prefetch(Message request) {
    List<PathWish> wishes = wishes(request);
    if (wishes.isEmpty()) {
      return CompletableFuture.completedFuture(Prefetched.NOTHING);
    }
    PastPricesRequest.Builder paths = PastPricesRequest.newBuilder();
    for (PathWish wish : wishes) {
      paths.addPaths(
          PathRequest.newBuilder()
              .setSymbol(wish.symbol())
              .setFromMillis(wish.fromMillis())
              .setUntilMillis(wish.untilMillis())
              .setPointsMax(wish.pointsMax()));
    }
    return feed.pastPrices(paths.build()).thenApply(reply -> new Fetched(prices(wishes, reply)));
  }

  /** None while the node has no state, which the query itself then reports. */
  private List<PathWish> wishes(Message request) {
    try {
      if (request instanceof GetPriceSeriesRequest series) {
        try (StateView view = machine.briefView()) {
          return PathWish.of(series, view);
        }
      }
      Standing standing = machine.standing();
      return request instanceof ListCompaniesRequest list
          ? PathWish.of(
              list, companies(), TradingStatus.of(standing), standing.applied().logTimeMillis())
          : List.of();
    } catch (NotOpenException installing) {
      return List.of();
    }
  }

  private SourcePrices prices(List<PathWish> wishes, Optional<PastPricesReply> answer) {
    PastPricesReply reply = answer.orElse(PastPricesReply.getDefaultInstance());
    Map<String, SourcePrices.OfSymbol> bySymbol = new HashMap<>();
    for (int place = 0; place < Math.min(wishes.size(), reply.getPricesCount()); place++) {
      PathWish wish = wishes.get(place);
      PastPrices past = reply.getPrices(place);
      SourcePrices.OfSymbol known =
          bySymbol.getOrDefault(wish.symbol(), SourcePrices.OfSymbol.NONE);
      bySymbol.put(
          wish.symbol(),
          new SourcePrices.OfSymbol(
              wish.isChart() ? points(past, wish) : known.chart(),
              wish.isChart() ? known.lastDay() : points(past, wish),
              past.getPreviousCloseCents(),
              past.getPreviousCloseSeenMillis()));
    }
    return new SourcePrices(
        feed.source(), feed.priceModel(), reply.getStartMillis(), bySymbol, answer.isEmpty());
  }

  private static List<PricePoint> points(PastPrices past, PathWish wish) {
    return IntStream.range(0, Math.min(past.getTimesMillisCount(), past.getPricesCentsCount()))
        .limit(wish.pointsMax())
        .mapToObj(
            place ->
                PricePoint.newBuilder()
                    .setTimeMillis(past.getTimesMillis(place))
                    .setPriceCents(past.getPricesCents(place))
                    .build())
        .toList();
  }

  SourcePrices prices(Prefetched prefetched) {
    return prefetched instanceof Fetched fetched
        ? fetched.prices()
        : new SourcePrices(feed.source(), feed.priceModel(), 0, Map.of(), false);
  }

  /** As {@link CompanyIndex#namedBy}, under the cluster's rules for symbols. */
  Optional<Company> namedBy(String symbol) {
    boolean isExchange = TradingStatus.of(machine.standing()).hasExchangeSymbols();
    return feed.companies().namedBy(symbol, isExchange ? SymbolRules.EXCHANGE : SymbolRules.COURSE);
  }

  Companies companies() {
    return new Indexed(feed.companies());
  }

  private record Indexed(CompanyIndex index) implements Companies {
    @Override
    public List<Company> shipped() {
      return CompanyIndex.shipped();
    }

    @Override
    public Optional<Company> find(String symbol) {
      return index.find(symbol);
    }

    @Override
    public List<Company> search(String text, int limit, SymbolRules rules) {
      return index.search(text, limit, rules);
    }

    @Override
    public String provider() {
      return index.provider();
    }

    @Override
    public long providerListMillis() {
      return index.fetchedMillis();
    }
  }
}
