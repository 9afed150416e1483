package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.Objects;

/**
 * The limits of free or premium users; 0 is unlimited. Nodes enforce them before the log, so no
 * rule reads them.
 *
 * @param historyMillis how far back a user can read the audit log
 * @param burst how many commands may come at once; 0 is one second's worth
 * @param quotesPerMinute prices that have to be fetched for a user's commands
 */
public record Tier(long historyMillis, int commandsPerSecond, int burst, int quotesPerMinute) {
  public static final Tier UNLIMITED = new Tier(0, 0, 0, 0);

  public static Tier in(StateReader reader, boolean isPremium) {
    byte[] value = reader.get(Table.META, Keys.tier(isPremium));
    if (value == null) {
      return UNLIMITED;
    }
    RowDecoder row = new RowDecoder(value);
    return new Tier(row.number(), (int) row.number(), (int) row.number(), (int) row.number());
  }

  /** Administrators are not limited, and neither is anybody without a user (null). */
  public static Tier of(StateReader reader, User user) {
    return user == null || user.isAdministrator() ? UNLIMITED : in(reader, user.isPremium());
  }

  static void set(Rows rows, Operation.SetTier order) {
    Tier was = in(rows, order.isPremium());
    RowEncoder row =
        new RowEncoder()
            .number(Objects.requireNonNullElse(order.historyMillis(), was.historyMillis))
            .number(Objects.requireNonNullElse(order.commandsPerSecond(), was.commandsPerSecond))
            .number(Objects.requireNonNullElse(order.burst(), was.burst))
            .number(Objects.requireNonNullElse(order.quotesPerMinute(), was.quotesPerMinute));
    rows.put(Table.META, Keys.tier(order.isPremium()), row.toBytes());
  }
}
