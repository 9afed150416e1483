package io.rialto.quoteproxy.http;

import io.rialto.quoteproxy.legacy.Demand;
import io.rialto.quoteproxy.legacy.FetchTerms;

/** Which part of a {@link RequestBudget} a request may use. */
enum BudgetClaim {
  COMMAND,
  /** A trigger refresh, a hedge or a refresh-ahead. */
  BACKGROUND,
  VALUATION,
  SCHEDULE,
  /** A scheduled fetch under latest-price. */
  CLOSING,
  NEXT_PRICE_COMMAND,
  NEXT_PRICE_VALUATION,
  /** The provider's list of companies, which takes only what lookups can spare. */
  LISTINGS;

  static BudgetClaim of(FetchTerms terms, Demand.Want want) {
    if (terms.isScheduled()) {
      return terms.isNextPrice() ? SCHEDULE : CLOSING;
    }
    if (terms.isNextPrice()) {
      return terms.isValuation() ? NEXT_PRICE_VALUATION : NEXT_PRICE_COMMAND;
    }
    if (want == Demand.Want.WAITED_FOR) {
      return COMMAND;
    }
    return terms.isValuation() ? VALUATION : BACKGROUND;
  }

  boolean isBackground() {
    return this == BACKGROUND || this == SCHEDULE;
  }

  boolean isScheduled() {
    return this == SCHEDULE || this == CLOSING;
  }

  boolean isValuation() {
    return this == VALUATION || this == NEXT_PRICE_VALUATION;
  }
}
