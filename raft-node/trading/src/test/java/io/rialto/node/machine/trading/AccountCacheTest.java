package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.Step;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Accounts with many symbols take a bounded part of the heap, and behave as all others do. */
class AccountCacheTest {
  private static final int BYTES_MAX = 1 << 20;
  private static final int SYMBOLS = CountedRows.READ_TOGETHER_MAX + 2;
  private static final List<String> USERS =
      IntStream.range(0, 50).mapToObj(user -> "u" + user).sorted().toList();

  private final Rows rows = new Rows(new InMemoryState());
  private final Accounts accounts =
      new Accounts(
          rows,
          new UserSlots(rows),
          new Settings(rows),
          (key, symbol, holdings) -> {},
          USERS.size(),
          BYTES_MAX);
  private final Trail trail =
      new Trail(new Step(new Moment(1, 1, 1, "n1"), 1, new AuditBlock.Writer()), feature -> true);

  @Test
  void theAccountsOfOneEntryKeepABoundedNumberOfRowsAndLoseNone() {
    List<Account> opened = USERS.stream().map(this::open).toList();

    assertThat(opened.stream().mapToLong(AccountCacheTest::heapBytes).sum()).isLessThan(BYTES_MAX);
    Summary last = AccountReader.summary(opened.get(USERS.size() - 1));
    assertThat(AccountReader.summary(accounts.get("u0")))
        .usingRecursiveComparison()
        .ignoringFields("user")
        .isEqualTo(last);
  }

  @Test
  void aCommandReadsOnlyItsOwnRowsOfALargeAccount() {
    Account unloaded = open("unloaded");
    Account loaded = open("loaded");
    unloaded.unload();

    for (Account account : List.of(unloaded, loaded)) {
      account.place(StandingOrder.unarmed(Side.BUY, "NEW", 5));
      account.fire(account.standing(Side.BUY, "NEW"), 1, 5);
      account.fire(account.standing(Side.BUY, "S1"), 1, 1);
      account.convert("S2", Holding.NONE, 0);
      assertThat(account.standing(Side.SELL, "S3")).isNull();
    }

    assertThat(heapBytes(unloaded)).isZero();
    assertThat(unloaded.rowCount()).isEqualTo(loaded.rowCount());
    assertThat(AccountReader.summary(unloaded))
        .usingRecursiveComparison()
        .ignoringFields("user")
        .isEqualTo(AccountReader.summary(loaded));
  }

  @Test
  void aCopyOfALargeAccountKeepsItsChangesToItself() {
    Account account = open("alice");
    account.unload();

    Account copy = account.copy();
    copy.fire(copy.standing(Side.BUY, "S1"), 1, 1);

    assertThat(copy.standing(Side.BUY, "S1")).isNull();
    assertThat(copy.holding("S1").total()).isEqualTo(2);
    assertThat(account.holding("S1").total()).isEqualTo(1);
  }

  @Test
  void aWalkOverAllAccountsReadsABoundedNumberOfHoldingsAhead() {
    USERS.stream().map(this::open).forEach(account -> account.save(new RowEncoder()));
    int[] ahead = {0};
    AccountBatches batches =
        new AccountBatches(
            new StateReader() {
              @Override
              public byte[] get(Table table, byte[] key) {
                return rows.get(table, key);
              }

              @Override
              public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
                ahead[0] = 0;
                rows.scan(table, from, to, (key, row) -> ++ahead[0] > 0 && visitor.visit(key, row));
              }
            });
    List<String> visited = new ArrayList<>();

    batches.forEachUser(
        user -> {
          assertThat(ahead[0]).isLessThanOrEqualTo(AccountBatches.HOLDINGS_PER_BATCH + SYMBOLS);
          Account account = Account.load(new UserRows(user, batches, rows).asCopy());
          assertThat(account.holding("S0").total()).isEqualTo(1);
          visited.add(user);
        });

    assertThat(visited).isEqualTo(USERS);
  }

  private static long heapBytes(Account account) {
    return account.weighedBytes() + account.weigh();
  }

  /** With a share and a buy amount in each symbol. */
  private Account open(String user) {
    accounts.deposit(user, 10_000, 1, trail);
    Account account = accounts.get(user);
    for (int symbol = 0; symbol < SYMBOLS; symbol++) {
      StandingOrder amount = StandingOrder.unarmed(Side.BUY, "S" + symbol, 1);
      account.place(amount);
      account.fire(amount, 1, 1);
      account.place(amount);
    }
    return account;
  }
}
