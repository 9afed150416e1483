package io.rialto.chaos.audit;

import io.rialto.proto.calls.Action;
import io.rialto.proto.shape.SymbolSpelling;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A running reset, split or settlement, and what it must do to each account. Not thread-safe. */
final class ReplayedAction {
  private record Position(String user, String symbol) {}

  final Action action;

  /** The transaction number of its call. */
  final long number;

  private final ReplayedEffects effects;
  private final EventsDue expected;
  private final Set<Position> converted = new HashSet<>();

  ReplayedAction(Action action, long number, ReplayedEffects effects, EventsDue expected) {
    this.action = action;
    this.number = number;
    this.effects = effects;
    this.expected = expected;
  }

  boolean isReset() {
    return action.getType().equals("reset");
  }

  boolean covers(String user, String symbol) {
    return isReset()
        ? action.getUser().equals(user)
        : SymbolSpelling.canonical(symbol).equals(SymbolSpelling.canonical(action.getSymbol()));
  }

  /** No fewer than it takes of the entries' bound. */
  long stepsMax() {
    return accounts()
        .mapToLong(account -> 1 + account.shares.size() + 2 * account.claims().count())
        .sum();
  }

  /** What it still has to cancel or convert, in words. */
  List<String> leftOver() {
    return accounts()
        .flatMap(
            account ->
                Stream.concat(
                        account
                            .claims()
                            .filter(symbol -> covers(account.user, symbol))
                            .map(symbol -> "an order for " + symbol),
                        Stream.concat(account.shares.keySet().stream(), Stream.of(""))
                            .filter(symbol -> isDue(account, symbol))
                            .map(
                                symbol ->
                                    symbol.isEmpty() ? "the cash" : "the shares of " + symbol))
                    .map(what -> what + " of " + account.user))
        .toList();
  }

  /** Converts a holding, or with "" resets the cash; nothing happens unless that is due. */
  void adjust(ReplayedAccount account, String symbol) {
    if (!isDue(account, symbol) || account.claims().anyMatch(each -> covers(account.user, each))) {
      return;
    }
    converted.add(new Position(account.user, symbol));
    long sharesChange = 0;
    long cents;
    if (symbol.isEmpty()) {
      cents = effects.settings.rules().getStartingCashCents() - account.cash;
      account.added += cents;
      account.grossDeposits = account.cash + cents;
      account.netDeposits = account.grossDeposits;
      account.transferIds.clear();
    } else {
      ReplayedAccount.Shares held = account.shares(symbol);
      long before = held.outside;
      cents =
          convert(held)
              .min(
                  BigInteger.valueOf(
                      ReplayedRules.BALANCE_MAX_CENTS - account.cash - account.reserved))
              .longValueExact();
      sharesChange = held.outside - before;
      account.proceeds += cents;
    }
    account.cash += cents;
    expected.expectChange(account.user, number, ChangeText.of(action, symbol, sharesChange));
    if (cents != 0) {
      expected.expectTransaction(account.user, number, cents > 0, Math.abs(cents));
    }
    effects.feed.action(account, number, action, symbol);
  }

  /** Returns the cents for what is not kept. */
  private BigInteger convert(ReplayedAccount.Shares held) {
    long partsPerShare = Math.max(1, action.getOldShares());
    long kept =
        Math.min(ReplayedRules.SHARES_MAX, held.outside * action.getNewShares() / partsPerShare);
    held.outside *= Math.max(1, action.getNewShares());
    long soldParts = held.outside - kept * partsPerShare;
    held.selling(soldParts);
    held.outside = kept;
    return BigInteger.valueOf(soldParts)
        .multiply(BigInteger.valueOf(action.getCashPriceCents()))
        .divide(BigInteger.valueOf(partsPerShare));
  }

  private boolean isDue(ReplayedAccount account, String symbol) {
    ReplayedAccount.Shares held = account.shares.get(symbol);
    return (symbol.isEmpty() || (held != null && held.outside + held.reserved > 0))
        && covers(account.user, symbol)
        && !converted.contains(new Position(account.user, symbol));
  }

  private Stream<ReplayedAccount> accounts() {
    return isReset()
        ? Stream.of(effects.account(action.getUser()))
        : effects.accounts().values().stream();
  }
}
