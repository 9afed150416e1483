package io.rialto.chaos.audit;

import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.HashMap;
import java.util.Map;

/**
 * A CorrectRanking or SetClosingPrice that the audit log has as done.
 *
 * @param number of its command
 * @param millis its log time
 */
public record ClosingDecision(long number, long millis, CorrectRankingRequest request) {
  /** The prices that it sets, by stock. */
  public Map<String, Long> cents() {
    Map<String, Long> cents = new HashMap<>();
    request
        .getPricesList()
        .forEach(
            price -> cents.put(SymbolSpelling.canonical(price.getSymbol()), price.getPriceCents()));
    return cents;
  }

  /** For each user that it names, whether that user is ranked afterwards. */
  public Map<String, Boolean> ranked() {
    Map<String, Boolean> ranked = new HashMap<>();
    request.getLeaveOutList().forEach(user -> ranked.put(user, false));
    request.getPutBackList().forEach(user -> ranked.put(user, true));
    return ranked;
  }
}
