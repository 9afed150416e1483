package io.rialto.node.trading.quotes;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.cluster.ProxyFault;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.shape.PriceProblems;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.slf4j.event.Level;

/**
 * What the quote proxy in use says of its source, and which proxies can give no new prices. A proxy
 * is named by its place in the node's list. Thread-safe.
 *
 * <p>A fault is reported and ends as follows:
 *
 * <ul>
 *   <li>A proxy is down after two requests for its status have failed, or one has waited 6 s, and
 *       until it answers. The leader asks every 2 s.
 *   <li>Its source is down after two requests for prices have failed in a row, and sends invalid
 *       replies after three symbols have. Both end with its next price.
 *   <li>A rejected key, a rate limit and a spent daily budget come from the proxy's status. The
 *       first ends with the next request after the key was replaced, and the others when requests
 *       are possible.
 *   <li>Commands that have used up their part of a budget, and quotes with a wrong signature or
 *       time, count after two failures in a row.
 * </ul>
 *
 * <p>Requests cost money or budget, so none is made to test a source. A proxy that is no longer
 * used drops out of the list after 10 minutes, unless it does not answer or its own status shows
 * the fault. The leader logs when a fault begins and ends, and one that comes and goes at most once
 * a minute. The nodes stay healthy meanwhile, so neither {@code /ready} nor the exit code of {@code
 * cluster status} changes.
 */
final class ProxyWatch {
  /**
   * While another proxy works, one whose source has failed is not asked again, for days perhaps.
   */
  private static final long UNUSED_FAULT_MINUTES_MAX = 10;

  private record Watched(ProxyLink link, ProxyCondition condition, ProxyAlarm alarm) {}

  private final LongSupplier nanos;
  private final BiConsumer<Level, String> log;
  private List<Watched> proxies;
  private int preferredPlace;

  ProxyWatch(List<ProxyLink> links, LongSupplier nanos, BiConsumer<Level, String> log) {
    this.nanos = nanos;
    this.log = log;
    proxies = links.stream().map(this::watch).toList();
  }

  private Watched watch(ProxyLink link) {
    return new Watched(link, new ProxyCondition(link.endpoint(), nanos), new ProxyAlarm(log));
  }

  /** Logs what has changed, and asks every proxy for its status. On the desk's thread. */
  synchronized void poll() {
    boolean isOutage = !outage().isEmpty();
    for (Watched proxy : proxies) {
      proxy.alarm().saw(proxy.condition(), isOutage, nanos.getAsLong());
      if (proxy.condition().beginAsking()) {
        if (proxy.condition().hasFailed()) {
          proxy.link().connectAtOnce();
        }
        proxy.link().status(new Answer(proxy.condition()));
      }
    }
  }

  synchronized void forget() {
    proxies = proxies.stream().map(proxy -> watch(proxy.link())).toList();
  }

  /** The proxy has given a valid quote, and is the preferred one from now on. */
  synchronized void priced(int place, boolean isCached) {
    preferredPlace = place;
    at(place).priced(isCached);
  }

  synchronized void failed(int place, String symbol, FailedCall call, long retryAfterMillis) {
    at(place).failed(symbol, call, retryAfterMillis);
  }

  synchronized boolean isMute(int place) {
    return at(place).isMute();
  }

  synchronized boolean hasFault(int place) {
    return at(place).fault().isPresent();
  }

  /** Why no proxy can give new prices, out of {@link PriceProblems}; empty if one can. */
  synchronized String outage() {
    List<String> reasons = faults().stream().map(ProxyFault::getReason).toList();
    if (reasons.size() < proxies.size()) {
      return "";
    }
    return reasons.stream()
        .filter(reason -> !reason.equals(PriceProblems.PROXY_DOWN))
        .findFirst()
        .orElse(PriceProblems.PROXY_DOWN);
  }

  /** Empty until the proxy in use has answered, or all have failed to. */
  synchronized Optional<HttpSourceStatus> budget() {
    return inUse().map(QuoteProxyStatus::getHttpSource);
  }

  synchronized PriceHealth health() {
    QuoteProxyStatus latest = inUse().orElse(QuoteProxyStatus.getDefaultInstance());
    String outage = outage();
    PriceHealth.Builder health =
        PriceHealth.newBuilder()
            .setSourceName(sourceName(latest))
            .setPriceModel(latest.getPriceModel())
            .setProxySilent(!proxies.isEmpty() && outage.equals(PriceProblems.PROXY_DOWN))
            .setOutageReason(outage);
    faults().stream()
        .filter(fault -> !outage.isEmpty() || fault.getAgeMinutes() < UNUSED_FAULT_MINUTES_MAX)
        .forEach(health::addProxyFaults);
    if (latest.hasHttpSource()) {
      health.setHttpSource(latest.getHttpSource());
    }
    return health.build();
  }

  static String sourceName(QuoteProxyStatus status) {
    return status.hasHttpSource() ? status.getHttpSource().getName() : status.getSourceName();
  }

  /** The status of the first proxy that has not failed; if all have, the last that one gave. */
  private Optional<QuoteProxyStatus> inUse() {
    List<ProxyCondition> inTurn =
        IntStream.range(0, proxies.size())
            .mapToObj(turn -> at((preferredPlace + turn) % proxies.size()))
            .toList();
    for (ProxyCondition proxy : inTurn) {
      if (!proxy.hasFailed()) {
        return proxy.status();
      }
    }
    return inTurn.stream()
        .flatMap(proxy -> proxy.status().stream())
        .findFirst()
        .or(() -> Optional.of(QuoteProxyStatus.getDefaultInstance()));
  }

  private List<ProxyFault> faults() {
    return proxies.stream().flatMap(proxy -> proxy.condition().fault().stream()).toList();
  }

  private ProxyCondition at(int place) {
    return proxies.get(place).condition();
  }

  private final class Answer implements StreamObserver<QuoteProxyStatus> {
    private final ProxyCondition proxy;
    private QuoteProxyStatus status = QuoteProxyStatus.getDefaultInstance();

    Answer(ProxyCondition proxy) {
      this.proxy = proxy;
    }

    @Override
    public void onNext(QuoteProxyStatus answer) {
      status = answer;
    }

    @Override
    public void onError(Throwable failure) {
      synchronized (ProxyWatch.this) {
        proxy.unanswered(Status.fromThrowable(failure));
      }
    }

    @Override
    public void onCompleted() {
      synchronized (ProxyWatch.this) {
        proxy.answered(status);
      }
    }
  }
}
