package io.rialto.proto.shape;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.rialto.proto.quotes.QuoteFailure;

/** How a quote proxy tells a node why it has no quote: in a trailer of the failed call. */
public final class QuoteFailures {
  private static final Metadata.Key<QuoteFailure> KEY =
      ProtoUtils.keyForProto(QuoteFailure.getDefaultInstance());

  private QuoteFailures() {}

  /** The trailers that carry a failure. */
  public static Metadata trailers(QuoteFailure failure) {
    Metadata trailers = new Metadata();
    trailers.put(KEY, failure);
    return trailers;
  }

  /** What a failed call carries; the default instance if nothing. */
  public static QuoteFailure in(Throwable failedCall) {
    Metadata trailers = Status.trailersFromThrowable(failedCall);
    QuoteFailure failure = trailers == null ? null : trailers.get(KEY);
    return failure == null ? QuoteFailure.getDefaultInstance() : failure;
  }

  /** Whether it is a final answer of the price source, of a kind that this version knows. */
  public static boolean isFinal(QuoteFailure failure) {
    return switch (failure.getReason()) {
      case UNKNOWN_SYMBOL,
          UNSUPPORTED_SYMBOL,
          FOREIGN_CURRENCY,
          PRICE_BELOW_ONE_CENT,
          STALE_PRICE ->
          true;
      case REJECTION_DETAIL_UNSPECIFIED, TOO_MANY_STANDING_ORDERS, UNRECOGNIZED -> false;
    };
  }
}
