package io.rialto.node.trading.quotes;

import io.rialto.proto.cluster.ProxyFault;
import io.rialto.proto.shape.PriceProblems;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.event.Level;

/**
 * Logs when one quote proxy stops giving new prices, and when that is over. A fault that comes and
 * goes is logged once a minute at most. Guarded by its {@link ProxyWatch}.
 */
final class ProxyAlarm {
  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final BiConsumer<Level, String> log;
  private final Map<String, Long> warnedNanosByReason = new HashMap<>();

  /** The latest warning, until its end has been logged; else null. */
  private ProxyFault standing;

  ProxyAlarm(BiConsumer<Level, String> log) {
    this.log = log;
  }

  /**
   * @param isOutage whether all other proxies have a fault too
   */
  void saw(ProxyCondition proxy, boolean isOutage, long nowNanos) {
    warnedNanosByReason.values().removeIf(warned -> nowNanos - warned >= REPEAT_NANOS);
    Optional<ProxyFault> fault = proxy.fault();
    if (fault.isEmpty() && standing != null) {
      log.accept(Level.INFO, "quote proxy " + standing.getEndpoint() + " " + recovery());
      standing = null;
    } else if (fault.isPresent() && isNews(fault.get().getReason(), nowNanos)) {
      standing = fault.get();
      log.accept(
          Level.WARN,
          (isOutage ? "no new prices: " : "prices need another quote proxy: ")
              + standing.getDetail()
              + proxy.evidence().map(evidence -> " (" + evidence + ")").orElse(""));
    }
  }

  /** That a proxy answers says nothing of its source. */
  private String recovery() {
    return standing.getReason().equals(PriceProblems.PROXY_DOWN)
        ? "answers again"
        : "can give new prices again";
  }

  private boolean isNews(String reason, long nowNanos) {
    return (standing == null || !standing.getReason().equals(reason))
        && warnedNanosByReason.putIfAbsent(reason, nowNanos) == null;
  }
}
