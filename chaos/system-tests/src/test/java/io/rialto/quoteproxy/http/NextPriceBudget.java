package io.rialto.quoteproxy.http;

import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.quoteproxy.legacy.Demand;
import io.rialto.quoteproxy.legacy.FetchTerms;
import io.rialto.quoteproxy.legacy.SourceException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;

/** Opens the proxy's {@link RequestBudget} to a test in the leader's package. */
public final class NextPriceBudget {
  private final RequestBudget budget;

  public NextPriceBudget(Path directory, int perMinute, int perDay, InstantSource time) {
    budget =
        new RequestBudget(
            directory,
            "source",
            perMinute,
            perDay,
            time.withZone(ZoneOffset.UTC),
            neverWritten -> {});
  }

  /** Whether the request may be sent. */
  public boolean spend(QuotePurpose purpose, int ordersPerMinute) {
    FetchTerms terms = new FetchTerms(purpose, true, ordersPerMinute, false, 0);
    try {
      budget.spend(BudgetClaim.of(terms, Demand.Want.WAITED_FOR), terms);
      return true;
    } catch (SourceException refused) {
      return false;
    }
  }

  public HttpSourceStatus status() {
    HttpSourceStatus.Builder status = HttpSourceStatus.newBuilder();
    budget.describe(status);
    return status.build();
  }
}
