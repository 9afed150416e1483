package io.rialto.chaos.audit;

import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.RankedAccount;
import java.util.Map;

/**
 * All that clients have read of a closing, between two of its corrections.
 *
 * @param prices by stock
 * @param accounts by user
 */
public record StoredClosing(
    Closing header, Map<String, ClosingPrice> prices, Map<String, RankedAccount> accounts) {
  /** Whether all its pages were read. */
  public boolean isWhole() {
    return prices.size() >= header.getSymbols() && accounts.size() >= header.getAccounts();
  }
}
