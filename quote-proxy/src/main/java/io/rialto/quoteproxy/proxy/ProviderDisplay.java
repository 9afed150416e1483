package io.rialto.quoteproxy.proxy;

import io.rialto.proto.quotes.ListingsPart;
import io.rialto.proto.quotes.PastPrices;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.quoteproxy.PathQuery;
import io.rialto.quoteproxy.http.HttpSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** An HTTP provider's previous closes and list of companies. No call causes a request. */
final class ProviderDisplay implements Display {
  private static final long LOOK_SECONDS = 10;

  private final HttpSource source;
  private final ScheduledExecutorService fetcher;

  ProviderDisplay(HttpSource source, ThreadFactory threads) {
    this.source = source;
    this.fetcher = Executors.newSingleThreadScheduledExecutor(threads);
  }

  @Override
  public void start() {
    fetcher.scheduleWithFixedDelay(source.listings()::look, 0, LOOK_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public CompletableFuture<PastPricesReply> pastPrices(List<PathQuery> queries, long waitMillis) {
    PastPricesReply.Builder reply = PastPricesReply.newBuilder();
    for (PathQuery query : queries) {
      PastPrices.Builder prices = reply.addPricesBuilder().setSymbol(query.symbol());
      source
          .previousClose(query.symbol())
          .ifPresent(
              close ->
                  prices
                      .setPreviousCloseCents(close.cents())
                      .setPreviousCloseSeenMillis(close.seenMillis()));
    }
    return CompletableFuture.completedFuture(reply.build());
  }

  @Override
  public ListingsPart listings() {
    return source.listings().current();
  }

  @Override
  public void close() {
    fetcher.shutdownNow();
  }
}
