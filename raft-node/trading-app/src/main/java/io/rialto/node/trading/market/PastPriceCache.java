package io.rialto.node.trading.market;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.QuotesGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a quote proxy for past prices. Equal requests share one call and its reply. Any thread. */
final class PastPriceCache {
  private static final Logger LOG = LoggerFactory.getLogger(PastPriceCache.class);

  /** A reply and its request take up to about 50 KB. */
  private static final int REPLIES_MAX = 128;

  /** Longer than the step by which the end of a path advances. */
  private static final Duration REPLY_LIFE = Duration.ofSeconds(10);

  private final ProxyChannels proxies;
  private final Semaphore slots = new Semaphore(MarketLimits.PAST_PRICE_CALLS_MAX);
  private final AsyncCache<PastPricesRequest, PastPricesReply> replies =
      Caffeine.newBuilder()
          .maximumSize(REPLIES_MAX)
          .expireAfterWrite(REPLY_LIFE)
          .executor(Runnable::run)
          .buildAsync();

  PastPriceCache(ProxyChannels proxies) {
    this.proxies = proxies;
  }

  /**
   * Never fails: it is empty if the proxy did not answer in time, or too many calls are in flight.
   */
  CompletableFuture<Optional<PastPricesReply>> get(PastPricesRequest request) {
    return replies.get(request, (key, executor) -> ask(key)).thenApply(Optional::ofNullable);
  }

  /** Null stands for no reply, because the cache does not keep it. */
  private CompletableFuture<PastPricesReply> ask(PastPricesRequest request) {
    if (!slots.tryAcquire()) {
      return CompletableFuture.completedFuture(null);
    }
    Call call = new Call(proxies.current(), new CompletableFuture<>());
    // Outside the first caller's context, whose end would cancel the call for all who share it.
    Context.ROOT.run(
        () ->
            QuotesGrpc.newStub(call.channel)
                .withDeadlineAfter(MarketLimits.PAST_PRICE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .getPastPrices(request, call));
    return call.reply.whenComplete((reply, failure) -> slots.release());
  }

  private final class Call implements StreamObserver<PastPricesReply> {
    final ManagedChannel channel;
    final CompletableFuture<PastPricesReply> reply;

    Call(ManagedChannel channel, CompletableFuture<PastPricesReply> reply) {
      this.channel = channel;
      this.reply = reply;
    }

    @Override
    public void onNext(PastPricesReply prices) {
      reply.complete(prices);
    }

    @Override
    public void onError(Throwable failure) {
      LOG.debug("a quote proxy gave no past prices: {}", failure.toString());
      proxies.failed(channel);
      reply.complete(null);
    }

    @Override
    public void onCompleted() {
      reply.complete(null);
    }
  }
}
