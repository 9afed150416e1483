package io.rialto.quoteproxy.legacy;

import io.rialto.proto.shape.SymbolRules;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * A server that speaks the legacy protocol, which may or may not know long symbols. The real one
 * does not, and the protocol has no way to say so. Until the server has priced one, any failed
 * request for a long symbol that reached it is therefore its final answer.
 */
final class LegacyUpstream implements Upstream {
  private final LegacySource source;
  private volatile boolean pricesLongSymbols;

  LegacyUpstream(LegacySource source, boolean pricesLongSymbols) {
    this.source = source;
    this.pricesLongSymbols = pricesLongSymbols;
  }

  @Override
  public CompletableFuture<LegacyQuote> hit(LegacyRequest request) {
    if (pricesLongSymbols || SymbolRules.COURSE.accepts(request.symbol())) {
      return source.hit(request);
    }
    return source
        .hit(request)
        .thenApply(
            quote -> {
              pricesLongSymbols = true;
              return quote;
            })
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(judged(request, failure)));
  }

  private Throwable judged(LegacyRequest request, Throwable failure) {
    boolean hasArrived =
        SourceException.unwrapped(failure) instanceof SourceException known
            && known.fault().orElse(HitFault.NO_CONNECTION) != HitFault.NO_CONNECTION;
    return hasArrived && !pricesLongSymbols
        ? SourceException.rejected(HitFault.UNSUPPORTED_SYMBOL, request.symbol())
        : failure;
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
