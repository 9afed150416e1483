package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reads accounts out of a consistent view of the rows, for queries; stateless, any thread. */
public final class AccountReader {

  private AccountReader() {}

  /** The user's account, or null if the user does not exist. */
  public static Summary summary(StateReader reader, String user) {
    Account account = settled(reader, user, 0);
    return account == null ? null : summary(account);
  }

  /**
   * Cash that will not be held at a log time, in cents; -1 if the user does not exist.
   *
   * @param logTimeMillis from which on; earlier than the state's means the state's
   */
  public static long availableCents(StateReader reader, String user, long logTimeMillis) {
    Account account = settled(reader, user, logTimeMillis);
    return account == null ? -1 : account.availableCents();
  }

  /** The holdings, pending orders and amounts that the user's summary lists; reads one row. */
  public static long lineCount(StateReader reader, String user) {
    Account account = Account.load(new UserRows(user, reader, RowSink.NOWHERE));
    return account == null ? 0 : account.rowCount();
  }

  /** Reads one row. */
  public static long openOrderCount(StateReader reader, String user) {
    return ReceiptCounts.of(reader, user).openOrders();
  }

  /** Whether a buy walks over its account's holdings and orders; reads one row. */
  public static boolean hasPositionLimit(StateReader reader) {
    return new PositionLimit(reader, Settings.in(reader)).isOn();
  }

  /** As the next command will find it; null if there is none. Changes are written nowhere. */
  static Account settled(StateReader reader, String user, long logTimeMillis) {
    Account account = Account.load(new UserRows(user, reader, RowSink.NOWHERE));
    if (account != null) {
      Settlement.anticipate(account, reader, logTimeMillis);
    }
    return account;
  }

  /** Visits every user id in unsigned byte order until the visitor returns false. */
  public static void users(StateReader reader, Predicate<String> visitor) {
    reader.scan(
        Table.ACCOUNTS,
        new byte[0],
        null,
        (key, value) -> visitor.test(new String(key, StandardCharsets.UTF_8)));
  }

  /** Up to so many user ids behind the last one, in unsigned byte order; all are behind "". */
  static List<String> usersAfter(StateReader reader, String last, int usersMax) {
    List<String> users = new ArrayList<>();
    reader.scan(
        Table.ACCOUNTS,
        last.isEmpty() ? new byte[0] : Keys.userStart(last),
        null,
        (key, value) -> {
          users.add(new String(key, StandardCharsets.UTF_8));
          return users.size() < usersMax;
        });
    return users;
  }

  /** An account as it looks. */
  static Summary summary(Account account) {
    return new Summary(
        account.user(),
        account.cashCents(),
        account.availableCents(),
        account.reservedCents(),
        holdings(account),
        pending(account, Side.BUY),
        pending(account, Side.SELL),
        standing(account, Side.BUY),
        standing(account, Side.SELL),
        account.transactions());
  }

  private static List<Summary.HoldingLine> holdings(Account account) {
    List<Summary.HoldingLine> lines = new ArrayList<>();
    account.forEachHolding(
        (symbol, holding) ->
            lines.add(
                new Summary.HoldingLine(
                    symbol,
                    holding.shares(),
                    holding.available(),
                    holding.reserved(),
                    holding.costCents())));
    return lines;
  }

  private static List<Summary.PendingLine> pending(Account account, Side side) {
    List<Summary.PendingLine> lines = new ArrayList<>();
    for (PendingOrder order : account.pending(side)) {
      lines.add(
          new Summary.PendingLine(
              order.symbol(),
              order.shares(),
              order.priceCents(),
              order.amountCents(),
              order.expiresAtMillis(),
              order.id()));
    }
    return lines;
  }

  private static List<Summary.StandingLine> standing(Account account, Side side) {
    List<Summary.StandingLine> lines = new ArrayList<>();
    for (StandingOrder order : account.standing(side)) {
      lines.add(
          new Summary.StandingLine(
              order.symbol(), order.amountCents(), order.triggerCents(), order.shares()));
    }
    return lines;
  }

  static boolean exists(StateReader reader, String user) {
    return reader.get(Table.ACCOUNTS, TradingKeys.account(user)) != null;
  }
}
