package io.rialto.node.trading;

import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.proto.shape.QuoteText;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Keeps prices of another kind out of the log while anybody has holdings or orders. A share that
 * was bought at a simulated 20.00 would otherwise be worth a real 200.00, and stops would fire.
 * Confined to the sequencer's thread.
 */
final class SourceGuard {
  private final ReplicatedMachine machine;

  /**
   * Whether there have been orders ever since a quote was last valid. A limit order needs no quote,
   * so the first one after a permitted change must not bind the cluster to the old source.
   */
  private boolean haveOrdersMetPrices;

  SourceGuard(ReplicatedMachine machine) {
    this.machine = machine;
  }

  /** To be called regularly. A new leader does not know, and so says true. */
  void watchOrders(BooleanSupplier isAnyQuoteValid) {
    haveOrdersMetPrices =
        TradingStatus.of(machine.standing()).armed() > 0
            && (haveOrdersMetPrices || isAnyQuoteValid.getAsBoolean());
  }

  /** Why a quote with this cryptokey must not enter the log; empty if it may. */
  Optional<QuoteUnavailableException> refusal(String cryptokey) {
    TradingStatus status = TradingStatus.of(machine.standing());
    return change(status.newestCryptokey(), cryptokey)
        .filter(_ -> (haveOrdersMetPrices && status.armed() > 0) || hasShares(machine, status))
        .map(
            change ->
                QuoteUnavailableException.sourceChanged(
                    "this cluster has holdings or orders from "
                        + change
                        + ". Go back to the earlier source, or cancel the orders and reset the accounts first"));
  }

  static Optional<String> change(String before, String after) {
    if (!before.isEmpty() && QuoteText.isReal(before) != QuoteText.isReal(after)) {
      return Optional.of(
          QuoteText.isReal(before)
              ? "real prices, and its price source is a simulator now"
              : "simulated prices, and its price source is a real one now");
    }
    String seedBefore = QuoteText.seedFingerprintIn(before);
    String seedAfter = QuoteText.seedFingerprintIn(after);
    return seedBefore.isEmpty() || seedAfter.isEmpty() || seedBefore.equals(seedAfter)
        ? Optional.empty()
        : Optional.of("a contest with another seed than its simulator has now");
  }

  /** Whether anything depends on the kind of prices so far. Any thread. */
  static boolean isBound(ReplicatedMachine machine, TradingStatus status) {
    return !status.newestCryptokey().isEmpty()
        && (status.armed() > 0 || hasShares(machine, status));
  }

  /** A pending BUY has locked its price, so it counts as shares. */
  private static boolean hasShares(ReplicatedMachine machine, TradingStatus status) {
    if (status.pendingBytes() > 0) {
      return true;
    }
    try (StateView view = machine.briefView()) {
      return PriceReader.hasHoldings(view);
    } catch (NotOpenException installing) {
      return true;
    }
  }
}
