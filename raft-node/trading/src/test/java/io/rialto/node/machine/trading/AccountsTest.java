package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.Step;
import org.junit.jupiter.api.Test;

class AccountsTest {
  private final Rows rows = new Rows(new InMemoryState());
  private final Accounts accounts =
      new Accounts(
          rows,
          new UserSlots(rows),
          new Settings(rows),
          (key, symbol, holdings) -> {},
          0,
          PackedAccounts.CHUNK_BYTES);
  private long index;

  @Test
  void onlyLargeAccountsStayObjects() {
    Account small = open("small", Accounts.SMALL_ROWS_MAX);
    Account large = open("large", Accounts.SMALL_ROWS_MAX + 1);

    assertThat(accounts.get("large")).isSameAs(large);
    assertThat(accounts.get("small")).isNotSameAs(small);
  }

  @Test
  void largeAccountsShareABudgetOfRowsAndLoseNothingBeyondIt() {
    Account first = open("first", 3_000);
    Account second = open("second", 3_000);

    assertThat(accounts.get("second")).isSameAs(second);
    assertThat(accounts.get("first")).isNotSameAs(first);
    assertThat(AccountReader.summary(accounts.get("first")))
        .isEqualTo(AccountReader.summary(first));
  }

  private Account open(String user, int orders) {
    Trail trail =
        new Trail(
            new Step(new Moment(++index, 1, 1, "n1"), 1, new AuditBlock.Writer()), feature -> true);
    accounts.deposit(user, orders, 1, trail);
    Account account = accounts.get(user);
    for (int place = 1; place <= orders; place++) {
      account.hold(new PendingOrder(Side.BUY, index, place, "ABC", 1, 1, place, 60_000, 0));
    }
    accounts.endEntry(trail);
    return account;
  }
}
