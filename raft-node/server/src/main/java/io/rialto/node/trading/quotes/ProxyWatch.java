package io.rialto.node.trading.quotes;

import io.grpc.stub.StreamObserver;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuoteProxyStatus;
import java.util.List;
import java.util.Optional;

/** What the quote proxy in use says of its source, and whether any proxy answers. Thread-safe. */
final class ProxyWatch implements StreamObserver<QuoteProxyStatus> {
  /** So that one call to a proxy that is starting raises no alarm. */
  private static final int SILENT_ROUNDS_MIN = 2;

  private final List<ProxyLink> proxies;
  private QuoteProxyStatus latest = QuoteProxyStatus.getDefaultInstance();
  private boolean isAsking;
  private boolean hasAnswered;
  private long failuresInARow;

  ProxyWatch(List<ProxyLink> proxies) {
    this.proxies = proxies;
  }

  /** Asks the preferred proxy, or after a failure the next one. On the desk's thread. */
  synchronized void poll(int preferredPlace) {
    if (isAsking || proxies.isEmpty()) {
      return;
    }
    isAsking = true;
    ProxyLink proxy = proxies.get((int) ((preferredPlace + failuresInARow) % proxies.size()));
    if (failuresInARow > 0) {
      proxy.connectAtOnce();
    }
    proxy.status(this);
  }

  synchronized void forget() {
    latest = QuoteProxyStatus.getDefaultInstance();
    hasAnswered = false;
    failuresInARow = 0;
  }

  synchronized boolean isSilent() {
    return !proxies.isEmpty() && failuresInARow / proxies.size() >= SILENT_ROUNDS_MIN;
  }

  /** Empty until a proxy has answered, or all have failed to. */
  synchronized Optional<HttpSourceStatus> budget() {
    return hasAnswered || failuresInARow >= proxies.size()
        ? Optional.of(latest.getHttpSource())
        : Optional.empty();
  }

  synchronized PriceHealth health() {
    PriceHealth.Builder health =
        PriceHealth.newBuilder()
            .setSourceName(latest.getSourceName())
            .setPriceModel(latest.getPriceModel())
            .setProxySilent(isSilent());
    if (latest.hasHttpSource()) {
      health.setHttpSource(latest.getHttpSource()).setSourceName(latest.getHttpSource().getName());
    }
    return health.build();
  }

  @Override
  public synchronized void onNext(QuoteProxyStatus status) {
    latest = status;
    hasAnswered = true;
    failuresInARow = 0;
  }

  @Override
  public synchronized void onError(Throwable failure) {
    failuresInARow++;
    isAsking = false;
  }

  @Override
  public synchronized void onCompleted() {
    isAsking = false;
  }
}
