package io.rialto.node.trading.quotes;

import io.grpc.Status;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.shape.PriceProblems;

/**
 * Why one call to one quote proxy has brought no price.
 *
 * @param problem out of {@link PriceProblems}
 * @param isTimeout whether the proxy answers, and its source was too slow
 * @param forTrader a clause without addresses or exceptions
 * @param forLog with what the proxy or gRPC has said, which may name the symbol
 */
record FailedCall(String problem, boolean isTimeout, String forTrader, String forLog) {

  static FailedCall refusedQuote(String fault) {
    String problem = PriceProblems.QUOTE_REFUSED;
    return new FailedCall(
        problem,
        false,
        PriceProblems.text(problem) + ": " + fault,
        "a quote was refused: " + fault);
  }

  /**
   * @param said the proxy's trailer; empty without an answer
   * @param isProxyMute whether the proxy leaves requests for its status unanswered too
   */
  static FailedCall of(Status status, QuoteFailure said, boolean isProxyMute) {
    String problem =
        said.getProblem().isEmpty() ? problemOf(status, said, isProxyMute) : said.getProblem();
    boolean isTimeout =
        status.getCode() == Status.Code.DEADLINE_EXCEEDED
            && problem.equals(PriceProblems.SOURCE_ERROR);
    String description = status.getDescription() == null ? "" : status.getDescription();
    boolean isOwnDeadline =
        status.getCode() == Status.Code.DEADLINE_EXCEEDED
            && said.equals(QuoteFailure.getDefaultInstance());
    return new FailedCall(
        problem,
        isTimeout,
        isTimeout ? "the price source does not answer in time" : forTrader(problem, status),
        status.getCause() == null && !isOwnDeadline
            ? status.getCode() + (description.isEmpty() ? "" : ": " + description)
            : ProxyLink.whyUnreached(status));
  }

  private static String problemOf(Status status, QuoteFailure said, boolean isProxyMute) {
    return switch (status.getCode()) {
      case FAILED_PRECONDITION -> PriceProblems.CLOCK_SKEW;
      case DEADLINE_EXCEEDED -> isProxyMute ? PriceProblems.PROXY_DOWN : PriceProblems.SOURCE_ERROR;
      default ->
          said.getRetryAfterMillis() > 0 ? PriceProblems.SOURCE_ERROR : PriceProblems.PROXY_DOWN;
    };
  }

  private static String forTrader(String problem, Status status) {
    String text = PriceProblems.text(problem);
    if (status.getDescription() == null || status.getCause() != null) {
      return text;
    }
    return switch (problem) {
      // The proxy's own words say for how long.
      case PriceProblems.BUDGET, PriceProblems.RATE_LIMITED -> status.getDescription();
      case PriceProblems.CLOCK_SKEW -> text + ": " + status.getDescription();
      default -> text;
    };
  }
}
