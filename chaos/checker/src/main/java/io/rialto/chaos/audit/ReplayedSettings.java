package io.rialto.chaos.audit;

import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetRulesRequest;
import java.time.Duration;

/** The cluster's rules as the log has set them so far (docs/concepts/group-rules.md). */
final class ReplayedSettings {
  static final Rules DEFAULTS =
      Rules.newBuilder()
          .setClientIdRetentionMillis(Duration.ofDays(30).toMillis())
          .setDeposits("anyone")
          .setFills("latest-price")
          .setRanking("staff")
          .setMarketOrderWaitMillis(Duration.ofDays(5).toMillis())
          .setSourceDelayMillis(Duration.ofMinutes(30).toMillis())
          .setPriceIntervalMillis(Duration.ofMinutes(1).toMillis())
          .build();

  private Rules rules = DEFAULTS;

  Rules rules() {
    return rules;
  }

  boolean isNextPrice() {
    return rules.getFills().equals("next-price");
  }

  /** The log does not show which quotes were evicted, so it decides on NO_SOURCE_TIME. */
  CallOutcome set(SetRulesRequest request, boolean isLoggedAsRejected) {
    Rules.Builder next = rules.toBuilder();
    request
        .getAllFields()
        .forEach(
            (field, value) ->
                next.setField(Rules.getDescriptor().findFieldByName(field.getName()), value));
    if (next.getSourceDelayMillis() < next.getPriceIntervalMillis()) {
      return CallOutcome.refused("DELAY_BELOW_INTERVAL");
    }
    if (isLoggedAsRejected && !isNextPrice() && request.getFills().equals("next-price")) {
      return CallOutcome.refused("NO_SOURCE_TIME");
    }
    rules = next.build();
    return CallOutcome.done(rules);
  }

  /** Gives a new order the terms of next-price fills, if those are the rule. */
  void addTerms(ReplayedTrigger order) {
    order.quoteTerms = new QuoteTerms(true, isNextPrice(), 0, rules.getMinimumPriceCents());
    if (!isNextPrice()) {
      return;
    }
    order.order = order.order.toBuilder().setNextPrice(true).build();
    if (order.order.getExpiresMillis() > 0) {
      order.fillUntil(order.order.getExpiresMillis(), rules);
    }
    if (order.isMarket()) {
      order.triggerCents = order.buy ? Long.MAX_VALUE : 0;
      order.fillUntil(order.order.getCreatedMillis() + rules.getMarketOrderWaitMillis(), rules);
    }
  }
}
