package io.rialto.node.machine.rows;

/**
 * The tables that the state is made of. The id is the first byte of stored keys and part of the
 * hash: never change it. Keys sort as unsigned bytes.
 */
public enum Table {
  /**
   * Orders and transfers that ended when they were made, in log order. Since format 10. As the
   * first table, it has its older rows outside the key range of a flush, where compactions leave
   * them.
   */
  RECEIPT_BLOCKS(0),
  /** Single rows of the machine: the clock and the hash chain, counters. */
  META(1),
  /**
   * A user's cash, reserve and what is held of it, how much there is in the three tables below, and
   * the latest commands, up to 9.
   */
  ACCOUNTS(2),
  /** Shares by user and symbol. */
  HOLDINGS(3),
  /** Pending buys and sells by user. */
  PENDING(4),
  /** SET_BUY and SET_SELL amounts and triggers by user and symbol. */
  STANDING(5),
  /** The 20 commands before those in the account's row, in two chunks. */
  TRANSACTIONS(6),
  /** The newest quote of each symbol. */
  QUOTES(7),
  /** Empty; in the first form of rows pending orders by the time at which they end. */
  EXPIRIES(8),
  /** Armed triggers by symbol, in firing order. */
  TRIGGERS(9),
  SESSIONS(10),
  /** Replies that may still be asked for again, by session and log index. */
  REPLIES(11),
  /** Replies to commands outside sessions, by request id; and what counts and expires them. */
  REQUESTS(12),
  /**
   * Audit events: a block for each entry that has any; the key is the log index, 8 bytes,
   * big-endian.
   */
  AUDIT(13),
  /**
   * Which blocks hold events of a user, in rows of earlier forms: user, 0, the log index at the end
   * of a stretch (8 bytes, big-endian); the value names those of the stretch. Rows of the first
   * form name the one in their key and have no value.
   */
  AUDIT_BY_USER(14),
  /** Quotes whose firings go on in the next entry, oldest first. */
  ROUNDS(15),
  /**
   * Which blocks hold events of a user: the user's bucket (4 bytes), the log index at the end of a
   * stretch (8 bytes, both big-endian); the value names those of the stretch for each user in the
   * bucket.
   */
  AUDIT_INDEX(16),
  /** All users, by slot (4 bytes, big-endian); without values. Since the fifth form. */
  USER_SLOTS(17),
  /**
   * Who may log in, by name in lower case; and without values, what the names look like. Since
   * format 10 also the class list and login links.
   */
  USERS(18),
  /** Log-ins, by user and the SHA-256 of their secret. */
  LOG_INS(19),
  /** Who changed what about users, and who acted for others, by log index. */
  ACCESS_LOG(20),
  /** The rows of a machine that is plugged in, by its own keys. */
  PLUGGED(21),
  /** When the newest fact of each type was signed that such a machine took. */
  FACTS(22),
  /** The jar of such a machine: its digest, 0, an offset (4 bytes, big-endian). Since format 6. */
  CODE(23),
  /** Past prices: symbol, 0, the minute of the quote modulo 256. Since format 6. */
  PRICES(24),
  /** Archived segments, by their last log index (8 bytes, big-endian). Since format 6. */
  SEGMENTS(25),
  /** The log index of each name's first audit event, once there is an archive. Since format 6. */
  KNOWN_USERS(26),
  /** History that is being brought back from cold storage, by user. Since format 6. */
  RESTORES(27),
  /** Orders and transfers by user, newest first. Since format 7, as are the next four. */
  RECEIPTS(30),
  /** Where those are, by user and client id; and how many a user has. */
  CLIENT_IDS(31),
  /** Those that have ended, in the order in which they are deleted. */
  RECEIPT_ENDS(32),
  /** The user of each order. */
  ORDER_OWNERS(33),
  /** The triggers of open orders by user, newest first. */
  OPEN_ORDERS(34),
  /** Halts and reference prices, by the canonical spelling of a symbol. Since format 7. */
  LISTINGS(35),
  /** Closings, with their prices and the values of accounts. Since format 8. */
  CLOSINGS(36),
  /** Every 64th receipt of {@link #RECEIPT_BLOCKS} by user; without values. Since format 10. */
  RECEIPT_INDEX(37);

  private final byte id;

  Table(int id) {
    this.id = (byte) id;
  }

  public byte id() {
    return id;
  }

  /**
   * Whether a key has one row in its life, since the log index that made it is part of it: a row
   * that is put and deleted before anybody has stored it need not be stored at all.
   */
  public boolean isWrittenOnce() {
    return switch (this) {
      case PENDING, TRIGGERS, REPLIES -> true;
      case META,
          ACCOUNTS,
          HOLDINGS,
          STANDING,
          TRANSACTIONS,
          QUOTES,
          EXPIRIES,
          SESSIONS,
          REQUESTS,
          AUDIT,
          AUDIT_BY_USER,
          ROUNDS,
          AUDIT_INDEX,
          USER_SLOTS,
          USERS,
          LOG_INS,
          ACCESS_LOG,
          PLUGGED,
          FACTS,
          CODE,
          PRICES,
          SEGMENTS,
          KNOWN_USERS,
          RESTORES,
          RECEIPTS,
          CLIENT_IDS,
          RECEIPT_ENDS,
          ORDER_OWNERS,
          OPEN_ORDERS,
          LISTINGS,
          CLOSINGS,
          RECEIPT_BLOCKS,
          RECEIPT_INDEX ->
          false;
    };
  }
}
