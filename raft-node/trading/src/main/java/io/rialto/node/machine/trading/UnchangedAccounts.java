package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.Portfolio;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Recovers the holdings of a final ranking that storage format 8 has stored without them.
 *
 * <p>Nobody trades while a contest stays closed, so only an action can change a holding. A split or
 * settlement leaves its time in the stock's listing. A reset or a transfer shows when the account
 * is valued at the closing's prices again, since every figure must equal the stored one.
 */
record UnchangedAccounts(ClosingRun.Parts parts, Closing closing) {
  /** Stores all accounts' holdings, or none and returns the rejection. */
  Optional<Answer> storeHoldings() {
    ClosingRows stored = new ClosingRows(parts.rows());
    List<Portfolio> verified = new ArrayList<>();
    Optional<String> obstacle = changedStock(stored).or(() -> verify(stored, verified));
    if (obstacle.isEmpty()) {
      for (Portfolio account : verified) {
        parts
            .rows()
            .put(
                Table.CLOSINGS,
                ClosingRows.accountKey(closing.getNumber(), account.getUser()),
                account.toByteArray());
      }
    }
    return obstacle.map(
        why ->
            CallReply.rejected(
                "ACCOUNTS_CHANGED",
                "this ranking was stored without holdings, before the cluster's upgrade, and "
                    + why));
  }

  private Optional<String> changedStock(ClosingRows stored) {
    Listings listings = new Listings(parts.rows());
    List<String> changes = new ArrayList<>();
    stored.stocks(
        closing,
        "",
        stock -> {
          if (listings.of(stock.symbol()).cutMillis() >= closing.getValuedMillis()) {
            changes.add(stock.symbol() + " has been split or settled since");
          }
          return changes.isEmpty();
        });
    return changes.stream().findFirst();
  }

  private Optional<String> verify(ClosingRows stored, List<Portfolio> verified) {
    Optional<String> tooMany =
        Optional.of(
            "it has more than "
                + MachineLimits.VERIFIED_ROWS_MAX
                + " accounts and holdings to compare");
    long rowCount = closing.getAccounts() + closing.getUnrankedAccounts();
    if (rowCount > MachineLimits.VERIFIED_ROWS_MAX) {
      return tooMany;
    }
    List<String> users = new ArrayList<>();
    stored.users(closing, (user, value) -> users.add(user));
    Valuation valuation = stored.valuation(closing);
    for (String user : users) {
      Portfolio then =
          stored.valueRow(closing, user).or(() -> stored.account(closing, user)).orElse(null);
      if (then == null) {
        continue;
      }
      // Not from its rows, which lack this entry's changes.
      Portfolio now = valuation.of(parts.accounts().peek(user), Integer.MAX_VALUE);
      if (!now.toBuilder().clearPositions().clearResets().build().equals(then)) {
        return Optional.of("the account of " + user + " has changed since");
      }
      rowCount += now.getPositionsCount();
      if (rowCount > MachineLimits.VERIFIED_ROWS_MAX) {
        return tooMany;
      }
      verified.add(Valuation.inputsOf(now).toBuilder().clearResets().build());
    }
    return Optional.empty();
  }
}
