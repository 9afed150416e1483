package io.rialto.quoteproxy.proxy;

import io.rialto.proto.quotes.ListingsPart;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.quoteproxy.PathQuery;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What a source offers besides quotes, for display only. No method blocks, and the defaults are
 * those of the legacy server, which offers nothing.
 */
interface Display extends AutoCloseable {
  Display NOTHING = new Display() {};

  /** Begins its background work, once the proxy serves. */
  default void start() {}

  /** As in quotes.proto's QuoteProxyStatus. */
  default String priceModel() {
    return "";
  }

  /** Fails with the gRPC status that the caller should get. */
  default CompletableFuture<PastPricesReply> pastPrices(List<PathQuery> queries, long waitMillis) {
    return CompletableFuture.completedFuture(withoutPrices(queries));
  }

  /** The whole list of companies as one part, which is empty without one. */
  default ListingsPart listings() {
    return ListingsPart.getDefaultInstance();
  }

  static PastPricesReply withoutPrices(List<PathQuery> queries) {
    PastPricesReply.Builder reply = PastPricesReply.newBuilder();
    queries.forEach(query -> reply.addPricesBuilder().setSymbol(query.symbol()));
    return reply.build();
  }

  @Override
  default void close() {}
}
