package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowEncoder;
import java.nio.charset.StandardCharsets;

/** The keys of trading's tables; a user's rows stand together, as {@code Keys} has it. */
final class TradingKeys {
  private TradingKeys() {}

  static byte[] account(String user) {
    return user.getBytes(StandardCharsets.UTF_8);
  }

  static byte[] holding(String user, String symbol) {
    return new RowEncoder().rawText(user).byte1(0).rawText(symbol).toBytes();
  }

  static byte[] pending(String user, PendingOrder order) {
    return new RowEncoder()
        .rawText(user)
        .byte1(0)
        .byte1(order.side().number())
        .fixed8(order.index())
        .fixed4(order.place())
        .toBytes();
  }

  static byte[] standing(String user, Side side, String symbol) {
    return new RowEncoder().rawText(user).byte1(0).byte1(side.number()).rawText(symbol).toBytes();
  }

  /** A full chunk of the user's latest commands, by its place among those that are kept. */
  static byte[] transactions(String user, long place) {
    return new RowEncoder().rawText(user).byte1(0).byte1((int) place).toBytes();
  }

  static byte[] userSlot(int slot, String user) {
    return new RowEncoder().fixed4(slot).rawText(user).toBytes();
  }

  static byte[] quote(String symbol) {
    return symbol.getBytes(StandardCharsets.UTF_8);
  }

  /** A key of this table is written once, so the cancel that shortens a window changes it. */
  static byte[] trigger(ArmedTrigger trigger) {
    RowEncoder key =
        new RowEncoder()
            .rawText(trigger.symbol())
            .byte1(0)
            .byte1(trigger.side().number())
            .fixed8(trigger.priceOrder())
            .fixed8(trigger.index())
            .fixed4(trigger.place());
    return (trigger.window() == null ? key : key.fixed8(trigger.window().untilMillis())).toBytes();
  }
}
