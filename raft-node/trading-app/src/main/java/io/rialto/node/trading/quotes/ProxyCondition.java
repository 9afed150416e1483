package io.rialto.node.trading.quotes;

import io.grpc.Status;
import io.rialto.proto.cluster.ProxyFault;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.shape.PriceProblems;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Whether one quote proxy can give new prices, by its status and by the calls for prices.
 *
 * <p>A request to the source costs money or budget, so none is made to test it. The failure of a
 * source is therefore known only from calls for prices, and counts until one of them succeeds.
 * Guarded by its {@link ProxyWatch}.
 */
final class ProxyCondition {
  /** So that one call to a proxy that is starting, or one lost reply, raises no alarm. */
  private static final int FAILURES_MIN = 2;

  /** An invalid reply may concern its symbol alone. */
  private static final int INVALID_SYMBOLS_MIN = 3;

  /** A proxy answers for its status from memory, so one that takes this long is frozen. */
  private static final long MUTE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final String endpoint;
  private final LongSupplier nanos;

  /** Null until the proxy has answered. */
  private QuoteProxyStatus status;

  private boolean isAsked;
  private long askedNanos;
  private int statusFailures;
  private String whyUnreached = "";

  private final Set<String> invalidSymbols = new HashSet<>();
  private int callFailures;

  /** The latest failure, once there have been enough to report it; else null. */
  private FailedCall failure;

  private long failedNanos;
  private long pauseMillis;

  ProxyCondition(String endpoint, LongSupplier nanos) {
    this.endpoint = endpoint;
    this.nanos = nanos;
  }

  /** Returns false if a request for the status is in flight already. */
  boolean beginAsking() {
    if (isAsked) {
      return false;
    }
    isAsked = true;
    askedNanos = nanos.getAsLong();
    return true;
  }

  void answered(QuoteProxyStatus now) {
    if (isSilent()) {
      // It may have been restarted with another source or key.
      forgetCalls();
    }
    isAsked = false;
    status = now;
    statusFailures = 0;
  }

  void unanswered(Status why) {
    boolean wasLong = why.getCode() == Status.Code.DEADLINE_EXCEEDED;
    isAsked = false;
    statusFailures = wasLong ? FAILURES_MIN : Math.min(statusFailures + 1, FAILURES_MIN);
    whyUnreached = ProxyLink.whyUnreached(why);
  }

  Optional<QuoteProxyStatus> status() {
    return Optional.ofNullable(status);
  }

  /** Whether the latest request for its status has failed. */
  boolean hasFailed() {
    return statusFailures > 0;
  }

  boolean isMute() {
    return hasFailed() || (isAsked && nanos.getAsLong() - askedNanos >= MUTE_NANOS);
  }

  boolean isSilent() {
    return statusFailures == FAILURES_MIN;
  }

  /** A price from the proxy's cache says nothing about its source. */
  void priced(boolean isCached) {
    if (!isCached || (failure != null && isOfProxy(failure.problem()))) {
      forgetCalls();
    }
  }

  private static boolean isOfProxy(String problem) {
    return problem.equals(PriceProblems.QUOTE_REFUSED) || problem.equals(PriceProblems.CLOCK_SKEW);
  }

  private void forgetCalls() {
    invalidSymbols.clear();
    callFailures = 0;
    failure = null;
  }

  /**
   * @param retryAfterMillis for how long the proxy would answer the same; 0 if unknown
   */
  void failed(String symbol, FailedCall call, long retryAfterMillis) {
    if (call.problem().equals(PriceProblems.PROXY_DOWN)) {
      // The requests for its status find that out, and its end too.
      return;
    }
    boolean isReported;
    if (call.problem().equals(PriceProblems.SOURCE_ERROR) && !call.isTimeout()) {
      if (invalidSymbols.size() < INVALID_SYMBOLS_MIN) {
        invalidSymbols.add(symbol);
      }
      isReported = invalidSymbols.size() == INVALID_SYMBOLS_MIN;
    } else {
      callFailures = Math.min(callFailures + 1, FAILURES_MIN);
      isReported = callFailures == FAILURES_MIN;
    }
    if (isReported) {
      failure = call;
      failedNanos = nanos.getAsLong();
      pauseMillis = retryAfterMillis;
    }
  }

  /** What the latest failed call said, if that is reported; it may name a symbol. */
  Optional<String> evidence() {
    return isSilent() || limit().isPresent()
        ? Optional.empty()
        : failedCall().map(FailedCall::forLog);
  }

  /** Empty while nothing is known against the proxy or its source. */
  Optional<ProxyFault> fault() {
    if (isSilent()) {
      return Optional.of(fault(PriceProblems.PROXY_DOWN, 0));
    }
    return limit()
        .map(reason -> fault(reason, 0))
        .or(
            () ->
                failedCall()
                    .map(
                        call ->
                            fault(
                                call.isTimeout() ? PriceProblems.SOURCE_DOWN : call.problem(),
                                TimeUnit.NANOSECONDS.toMinutes(nanos.getAsLong() - failedNanos))));
  }

  /** What the proxy's own status says against its source. */
  private Optional<String> limit() {
    HttpSourceStatus source =
        status().orElse(QuoteProxyStatus.getDefaultInstance()).getHttpSource();
    if (source.getKeyRejected()) {
      return Optional.of(PriceProblems.KEY_REJECTED);
    }
    if (source.getPausedMillis() > 0) {
      return Optional.of(PriceProblems.RATE_LIMITED);
    }
    return source.hasDayLeft() && source.getDayLeft() == 0
        ? Optional.of(PriceProblems.BUDGET)
        : Optional.empty();
  }

  /** A budget and a rate limit end by themselves, when the proxy has said. */
  private Optional<FailedCall> failedCall() {
    boolean hasPassed =
        failure != null
            && (failure.problem().equals(PriceProblems.BUDGET)
                || failure.problem().equals(PriceProblems.RATE_LIMITED))
            && TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - failedNanos) >= pauseMillis;
    return hasPassed ? Optional.empty() : Optional.ofNullable(failure);
  }

  private ProxyFault fault(String reason, long ageMinutes) {
    return ProxyFault.newBuilder()
        .setEndpoint(endpoint)
        .setReason(reason)
        .setDetail(detail(reason))
        .setAgeMinutes(ageMinutes)
        .build();
  }

  private String detail(String reason) {
    String proxy = "quote proxy " + endpoint;
    String name = status().map(ProxyWatch::sourceName).orElse("");
    String source = "the price source " + (name.isEmpty() ? "" : "(" + name + ") ") + "of " + proxy;
    return switch (reason) {
      case PriceProblems.PROXY_DOWN -> proxy + " does not answer: " + whyUnreached;
      case PriceProblems.SOURCE_DOWN -> source + " does not answer";
      case PriceProblems.SOURCE_ERROR -> source + " sends no valid replies";
      case PriceProblems.KEY_REJECTED -> source + " rejects the API key";
      case PriceProblems.RATE_LIMITED -> source + " reports that its rate limit is reached";
      case PriceProblems.BUDGET -> "the budget of requests to " + source + " is used up";
      case PriceProblems.QUOTE_REFUSED ->
          "the quotes of " + proxy + " have a wrong signature or time";
      case PriceProblems.CLOCK_SKEW -> "the clock of " + proxy + " is behind log time";
      default -> proxy + " reports " + reason;
    };
  }
}
