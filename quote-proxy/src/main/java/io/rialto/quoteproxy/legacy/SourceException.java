package io.rialto.quoteproxy.legacy;

import io.rialto.proto.shape.PriceProblems;
import io.rialto.proto.trading.RejectionDetail;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Why there is no price from the legacy source. */
public final class SourceException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The kinds that callers tell apart. */
  public enum Kind {
    /** A reply came and did not fit the request or the format. */
    REFUSED,
    /** The source's final answer is that it has no price for the symbol. */
    REJECTED,
    /** No connection, or it ended without a reply. */
    GONE,
    /** No reply in time. */
    SLOW,
    /** Too many wait for a connection already; no hit was made. */
    CROWDED,
    /** Everyone who wanted the price has left; no further hit was made. */
    ABANDONED,
    /** The source is left alone for a while, as after silence or by a budget; no hit was made. */
    PAUSED,
    /** Another hit is just finding out whether the source is back; this one was not made. */
    PROBED
  }

  private final Kind kind;
  private final HitFault fault;
  private RejectionDetail rejection = RejectionDetail.REJECTION_DETAIL_UNSPECIFIED;
  private long lastsMillis;
  private String pauseProblem = PriceProblems.SOURCE_DOWN;

  /** A hit that failed. */
  public SourceException(HitFault fault, String message, Throwable cause) {
    super(message, cause);
    this.kind = fault.kind();
    this.fault = fault;
  }

  /** The same without a cause. */
  public SourceException(HitFault fault, String message) {
    this(fault, message, null);
  }

  private SourceException(Kind kind, String message) {
    super(message);
    this.kind = kind;
    this.fault = null;
  }

  /** Too many wait already. */
  public static SourceException crowded(String message) {
    return new SourceException(Kind.CROWDED, message);
  }

  static SourceException abandoned() {
    return new SourceException(Kind.ABANDONED, "no caller is waiting for this price any more");
  }

  /** A hit brought the source's final answer. */
  public static SourceException rejected(HitFault fault, String symbol) {
    RejectionDetail rejection = RejectionDetail.valueOf(fault.name());
    SourceException failure = new SourceException(fault, words(rejection, symbol));
    failure.rejection = rejection;
    return failure;
  }

  /** The final answer is known without a hit. */
  public static SourceException rejected(RejectionDetail rejection, String symbol) {
    SourceException failure = new SourceException(Kind.REJECTED, words(rejection, symbol));
    failure.rejection = rejection;
    return failure;
  }

  private static String words(RejectionDetail rejection, String symbol) {
    String reason = rejection.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return "the price source has no price for " + symbol + ": " + reason;
  }

  /** No hit is made for now. */
  public static SourceException paused(String message) {
    return new SourceException(Kind.PAUSED, message);
  }

  /** The same for a reason out of {@link PriceProblems}. */
  public static SourceException paused(String problem, String message) {
    SourceException failure = paused(message);
    failure.pauseProblem = problem;
    return failure;
  }

  static SourceException probed() {
    return new SourceException(Kind.PROBED, "the quote source is just being tried again");
  }

  /** Says, before it is thrown, that it holds for so long and for all symbols. */
  public SourceException lasting(long millis) {
    lastsMillis = millis;
    return this;
  }

  /** For how long it holds for all symbols; 0 if it does not, or that is not known. */
  public long lastsMillis() {
    return lastsMillis;
  }

  /** The reason, if its kind is REJECTED. */
  public RejectionDetail rejection() {
    return rejection;
  }

  /** As quotes.proto's QuoteFailure has it. */
  public String problem() {
    if (kind == Kind.REJECTED) {
      return "";
    }
    if (fault == null) {
      return pauseProblem;
    }
    return switch (fault) {
      case BAD_KEY -> PriceProblems.KEY_REJECTED;
      case RATE_LIMITED -> PriceProblems.RATE_LIMITED;
      case NO_CONNECTION -> PriceProblems.SOURCE_DOWN;
      default -> PriceProblems.SOURCE_ERROR;
    };
  }

  public Kind kind() {
    return kind;
  }

  /** What was wrong with the hit; empty if none was made. */
  public Optional<HitFault> fault() {
    return Optional.ofNullable(fault);
  }

  /** What a future has failed with, without the wrapping that futures add. */
  public static Throwable unwrapped(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
