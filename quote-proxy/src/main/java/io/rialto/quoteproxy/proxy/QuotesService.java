package io.rialto.quoteproxy.proxy;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.quotes.ListingsPart;
import io.rialto.proto.quotes.ListingsRequest;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.PathRequest;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.quotes.QuoteProxyStatusRequest;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.quotes.QuotesGrpc;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.shape.QuoteFailures;
import io.rialto.quoteproxy.Limits;
import io.rialto.quoteproxy.PathQuery;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** quotes.proto's service: checks what is asked, and passes on what the lookup says. */
final class QuotesService extends QuotesGrpc.QuotesImplBase {

  private final Lookups lookups;
  private final HotSymbols hot;
  private final Clock clock;
  private final ProxyFigures figures;

  QuotesService(Lookups lookups, HotSymbols hot, Clock clock, ProxyFigures figures) {
    this.lookups = lookups;
    this.hot = hot;
    this.clock = clock;
    this.figures = figures;
  }

  @Override
  public void getQuote(QuoteRequest request, StreamObserver<SignedQuote> observer) {
    QuoteQuery query;
    try {
      query = QuoteQuery.of(request);
    } catch (IllegalArgumentException e) {
      observer.onError(
          Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
      return;
    }
    long now = clock.millis();
    if (query.notOlderThanMillis() > now) {
      observer.onError(clocksApart(query.notOlderThanMillis(), now).asRuntimeException());
      return;
    }
    long start = System.nanoTime();
    CompletableFuture<SignedQuote> quote = lookups.of(query).lookup(query, waitMillis());
    ((ServerCallStreamObserver<SignedQuote>) observer)
        .setOnCancelHandler(() -> quote.cancel(false));
    quote.whenComplete(
        (found, failure) -> {
          figures.calls().answered(System.nanoTime() - start);
          if (found != null && !query.skipsCache() && !query.terms().isValuation()) {
            // Who got none asks again, and that is not more demand.
            hot.asked(query);
          }
          answer(observer, query, found, failure);
        });
  }

  /** No quote of now could satisfy the caller: a hit would be paid for and thrown away. */
  private static Status clocksApart(long notOlderThanMillis, long nowMillis) {
    return Status.FAILED_PRECONDITION.withDescription(
        "not_older_than_millis is "
            + (notOlderThanMillis - nowMillis)
            + " ms in the future of the proxy's clock: "
            + notOlderThanMillis
            + ", and it is "
            + nowMillis);
  }

  private static long waitMillis() {
    Deadline deadline = Context.current().getDeadline();
    return deadline == null
        ? Limits.CALL_MILLIS_MAX
        : Math.min(deadline.timeRemaining(TimeUnit.MILLISECONDS), Limits.CALL_MILLIS_MAX);
  }

  private void answer(
      StreamObserver<SignedQuote> observer,
      QuoteQuery query,
      SignedQuote quote,
      Throwable failure) {
    if (failure == null) {
      observer.onNext(quote);
      observer.onCompleted();
    } else {
      observer.onError(
          FailureStatus.of(failure)
              .asRuntimeException(
                  QuoteFailures.trailers(lookups.of(query).describe(query, failure))));
    }
  }

  @Override
  public void getPastPrices(PastPricesRequest request, StreamObserver<PastPricesReply> observer) {
    List<PathQuery> queries;
    try {
      queries = request.getPathsList().stream().map(QuotesService::query).toList();
      PathQuery.requireFewEnough(queries);
    } catch (IllegalArgumentException e) {
      observer.onError(
          Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
      return;
    }
    // With a handler, a reply to a caller that has left is dropped instead of thrown.
    ((ServerCallStreamObserver<PastPricesReply>) observer).setOnCancelHandler(() -> {});
    figures
        .display()
        .pastPrices(queries, waitMillis())
        .whenComplete(
            (reply, failure) -> {
              if (failure == null) {
                observer.onNext(reply);
                observer.onCompleted();
              } else {
                observer.onError(Status.fromThrowable(failure).asRuntimeException());
              }
            });
  }

  private static PathQuery query(PathRequest path) {
    return new PathQuery(
        path.getSymbol(), path.getFromMillis(), path.getUntilMillis(), path.getPointsMax());
  }

  @Override
  public void getListings(ListingsRequest request, StreamObserver<ListingsPart> observer) {
    ServerCallStreamObserver<ListingsPart> caller =
        (ServerCallStreamObserver<ListingsPart>) observer;
    caller.setOnCancelHandler(() -> {});
    caller.setOnReadyHandler(
        new ListingsStream(figures.display().listings(), request.getKnownMillis(), caller));
  }

  @Override
  public void status(QuoteProxyStatusRequest request, StreamObserver<QuoteProxyStatus> observer) {
    observer.onNext(figures.now());
    observer.onCompleted();
  }
}
