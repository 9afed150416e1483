package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Which users there are, by slot: so they can be moved from one group of nodes to another, a slot
 * at a time. Since the fifth form of rows; users from before it get their rows a few with each
 * entry.
 */
final class UserSlots {
  static final int SLOTS = 1_024;

  /** So many that a million users take some hours at one entry a second, and no entry is slow. */
  private static final int USERS_PER_ENTRY = 100;

  private static final byte[] NO_VALUE = {};

  private final Rows rows;

  /** The last user from before who has been given a slot; null when all have. */
  private String last;

  UserSlots(Rows rows) {
    this.rows = rows;
    byte[] row = rows.get(Table.META, Keys.SLOTTED);
    last = row == null ? null : new RowDecoder(row).textToEnd();
  }

  /** The same in every version and on every node. */
  static int of(String user) {
    CRC32 crc = new CRC32();
    crc.update(user.getBytes(StandardCharsets.UTF_8));
    return (int) (crc.getValue() >>> 16) & SLOTS - 1;
  }

  /** A new user. */
  void add(String user) {
    if (rows.has(Feature.USER_SLOTS)) {
      rows.put(Table.USER_SLOTS, TradingKeys.userSlot(of(user), user), NO_VALUE);
    }
  }

  /** There are users who have no slots yet. */
  void begin() {
    reached("");
  }

  /** Gives slots to some of them; to be called before the entry changes any account. */
  void goOn() {
    if (last == null) {
      return;
    }
    List<String> users = AccountReader.usersAfter(rows, last, USERS_PER_ENTRY);
    users.forEach(this::add);
    if (users.size() < USERS_PER_ENTRY) {
      last = null;
      rows.delete(Table.META, Keys.SLOTTED);
    } else {
      reached(users.get(users.size() - 1));
    }
  }

  private void reached(String user) {
    last = user;
    rows.put(Table.META, Keys.SLOTTED, new RowEncoder().rawText(user).toBytes());
  }
}
