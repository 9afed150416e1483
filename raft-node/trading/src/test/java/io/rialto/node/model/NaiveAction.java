package io.rialto.node.model;

import static io.rialto.proto.shape.SymbolSpelling.canonical;

import io.rialto.proto.calls.Action;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A reset, split or settlement, carried out one step at a time. */
final class NaiveAction {
  final Action begun;
  final Action.Builder progress;
  private final NaiveRules rules;
  private final long number;
  private String lastUser = "";

  NaiveAction(NaiveRules rules, Action begun, long number) {
    this.rules = rules;
    this.begun = begun.toBuilder().clearBoughtAfterMove().build();
    this.number = number;
    progress = begun.toBuilder();
  }

  boolean concerns(String symbol) {
    return begun.getType().equals("reset")
        || canonical(symbol).equals(canonical(begun.getSymbol()));
  }

  /** Returns how much of the entry's bound it has taken. */
  int step(NaiveAudit audit) {
    if (begun.getType().equals("reset")) {
      reset(rules.accounts.get(begun.getUser()), audit);
      return 1;
    }
    List<NaiveAccount> ahead = new ArrayList<>(rules.accounts.values());
    ahead.removeIf(account -> account.user().compareTo(lastUser) <= 0);
    int steps = 0;
    if (!ahead.isEmpty()) {
      NaiveAccount account = ahead.get(0);
      if (cancelOne(account, audit)) {
        return 1;
      }
      steps =
          1
              + (account.heldSymbols().size()
                      + account.openOrders.size()
                      + account.standingBuys.size()
                      + account.standingSells.size())
                  / 20;
      account.heldSymbols().stream()
          .filter(this::concerns)
          .forEach(symbol -> convert(account, symbol, audit));
      lastUser = account.user();
    }
    if (ahead.size() <= 1) {
      rules.halts.end(begun.getSymbol(), number, audit);
      progress.setStatus("completed").setEndedMillis(audit.now());
    }
    return steps;
  }

  private void reset(NaiveAccount account, NaiveAudit audit) {
    if (cancelOne(account, audit)) {
      return;
    }
    if (!account.heldSymbols().isEmpty()) {
      convert(account, account.heldSymbols().get(0), audit);
      return;
    }
    long starting = rules.group.settings.getStartingCashCents();
    audit.adjustment(number, account.user(), begun, "", 0, starting - account.moneyCents());
    account.movements.clear();
    account.gains.clear();
    account.trades.clear();
    if (rules.isFormatTen) {
      account.hasAllTrades = true;
      account.resets.add(audit.now());
    }
    account.transfers.clear();
    account.deposits = new ArrayList<>();
    account.deposit(starting);
    progress.setStatus("completed").setEndedMillis(audit.now());
  }

  private boolean cancelOne(NaiveAccount account, NaiveAudit audit) {
    boolean found =
        new NaiveCancellation(this::concerns, begun.getType().toUpperCase(Locale.ROOT), number)
            .endOne(account, audit);
    progress.setOrders(progress.getOrders() + (found ? 1 : 0));
    return found;
  }

  /**
   * Cuts each share into as many pieces as it gives new ones, joins them up, and sells the rest.
   */
  private void convert(NaiveAccount account, String symbol, NaiveAudit audit) {
    boolean splits = begun.getType().equals("split");
    long before = account.ownedShares(symbol);
    long pieces = splits ? before * begun.getNewShares() : before;
    long piecesPerShare = splits ? begun.getOldShares() : 1;
    long kept = splits ? Math.min(1L << 40, pieces / piecesPerShare) : 0;
    long rest = pieces - kept * piecesPerShare;
    BigInteger worth =
        BigInteger.valueOf(rest)
            .multiply(BigInteger.valueOf(begun.getCashPriceCents()))
            .divide(BigInteger.valueOf(piecesPerShare));
    boolean fits = account.hasRoomForMoney(worth);
    long paid = fits ? worth.longValueExact() : (1L << 53) - account.moneyCents();
    account.recount(symbol, pieces);
    account.sellShares(symbol, rest, paid);
    account.recount(symbol, kept);
    account.movements.add(paid);
    audit.adjustment(number, account.user(), begun, symbol, kept - before, paid);
    progress
        .setHoldings(progress.getHoldings() + 1)
        .setCappedHoldings(progress.getCappedHoldings() + (fits ? 0 : 1));
  }
}
