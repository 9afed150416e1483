package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Machine;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.proto.calls.Rules;

/**
 * What a node needs to know of trading between two entries.
 *
 * @param hasExchangeSymbols whether commands may name them, which the leader checks before the log
 * @param newestCryptokey of the newest quote, which tells its source; empty without one
 * @param haltedByMove how many symbols wait for an administrator
 * @param armed how many open orders and armed triggers there are
 * @param isFiring whether a quote has more of them to fire in later entries
 * @param triggerBytes about the heap that armed triggers and open orders take
 * @param pendingBytes the same for pending orders
 */
public record TradingStatus(
    boolean hasExchangeSymbols,
    String newestCryptokey,
    Rules rules,
    int haltedByMove,
    int armed,
    boolean isFiring,
    long triggerBytes,
    long pendingBytes)
    implements Machine.Status {
  public static TradingStatus of(Standing standing) {
    return (TradingStatus) standing.status();
  }

  public boolean fillsAtNextPrice() {
    return Settings.isNextPrice(rules);
  }
}
