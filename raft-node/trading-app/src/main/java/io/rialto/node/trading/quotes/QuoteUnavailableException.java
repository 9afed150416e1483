package io.rialto.node.trading.quotes;

import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.shape.PriceProblems;
import io.rialto.proto.trading.RejectionDetail;

/** No quote could be had. The message says why, for the sender of the command. */
public final class QuoteUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Why there is no quote. */
  public enum Reason {
    /** The proxies gave none by the deadline; asking again may help. */
    NOT_IN_TIME,
    /** Too many symbols wait at the desk. */
    DESK_FULL,
    /** There is nobody to ask: no proxy, or the node is stopping. */
    NOBODY_TO_ASK,
    /** The proxies will have none before the deadline: a budget is used up, or the source fails. */
    PAUSED,
    /** The price source has answered that it has no price for the symbol. */
    REJECTED
  }

  private final Reason reason;
  private final transient QuoteFailure failure;

  public QuoteUnavailableException(String message, Reason reason) {
    this(message, reason, QuoteFailure.getDefaultInstance());
  }

  /** With what a quote proxy said about it. */
  public QuoteUnavailableException(String message, Reason reason, QuoteFailure failure) {
    super(message);
    this.failure = failure;
    this.reason = reason;
  }

  /** No proxy was asked, because any quote would be too old for log time. */
  public static QuoteUnavailableException logTimeAhead(String message) {
    return paused(message, PriceProblems.CLOCK_SKEW);
  }

  /** A quote has come, but from a source that the cluster's holdings and orders must not meet. */
  public static QuoteUnavailableException sourceChanged(String message) {
    return paused(message, PriceProblems.SOURCE_CHANGED);
  }

  private static QuoteUnavailableException paused(String message, String problem) {
    return new QuoteUnavailableException(
        message,
        Reason.PAUSED,
        QuoteFailure.newBuilder()
            .setProblem(problem)
            .setRetryAfterMillis(QuoteLimits.RETRY_QUOTE_MILLIS_MAX)
            .build());
  }

  /** For how long the same request would fail again; 0 if that is not known. */
  public long pauseMillis() {
    return failure.getRetryAfterMillis();
  }

  /** Why the source has no price, if it is {@link Reason#REJECTED}. */
  public RejectionDetail rejection() {
    return failure.getReason();
  }

  /** As trading.proto's MissingPrice has it. */
  public String problem() {
    if (reason == Reason.REJECTED) {
      return rejection().name();
    }
    return failure.getProblem().isEmpty() ? PriceProblems.PROXY_DOWN : failure.getProblem();
  }

  public Reason reason() {
    return reason;
  }
}
