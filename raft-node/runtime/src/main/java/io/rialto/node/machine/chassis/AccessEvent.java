package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.util.ArrayList;
import java.util.List;

/**
 * An event of the access log, which records changes to users and commands that one user sent for
 * another. The audit log cannot hold them, because its schema has no field for an actor.
 *
 * @param actor who did it; empty for a caller who was not logged in
 * @param user whom it concerns; empty if it concerns the whole cluster
 * @param count the number of commands or logins, for {@link Kind#COMMANDS} and {@link Kind#REFUSED}
 * @param detail what changed; empty before storage format 6
 */
public record AccessEvent(
    long logIndex,
    long logTimeMillis,
    Kind kind,
    String actor,
    String user,
    long count,
    String detail) {
  /** Set in a stored kind when a detail follows the event. */
  private static final int HAS_DETAIL = 0x80;

  /** The numbers are stored. They must equal the ordinals, by which events are decoded. */
  public enum Kind {
    LOG_IN(0),
    LOG_OUT(1),
    PASSWORD(2),
    SIGN_UP(3),
    USER(4),
    CODE(5),
    ACCESS(6),
    /** Commands of one user that another sent. */
    COMMANDS(7),
    /** Logins with a wrong password. Those with unknown names have an empty user. */
    REFUSED(8),
    /** Somebody with access to a node's host made a user an administrator. */
    RECOVERY(9);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    public int number() {
      return number;
    }
  }

  private static final Kind[] KINDS = Kind.values();

  /** Decodes the events of one log entry from their row. */
  public static List<AccessEvent> decode(long logIndex, byte[] row) {
    RowDecoder value = new RowDecoder(row);
    long logTimeMillis = value.number();
    List<AccessEvent> events = new ArrayList<>();
    while (!value.isAtEnd()) {
      int kind = value.byte1();
      events.add(
          new AccessEvent(
              logIndex,
              logTimeMillis,
              KINDS[kind & ~HAS_DETAIL],
              value.text(),
              value.text(),
              value.number(),
              (kind & HAS_DETAIL) == 0 ? "" : value.text()));
    }
    return events;
  }

  /** The log time of an entry's row. */
  public static long logTimeOf(byte[] row) {
    return new RowDecoder(row).number();
  }

  static byte[] encode(Moment moment, List<AccessEvent> events) {
    RowEncoder row = new RowEncoder().number(moment.logTimeMillis());
    for (AccessEvent event : events) {
      row.byte1(event.kind.number | (event.detail.isEmpty() ? 0 : HAS_DETAIL));
      row.text(event.actor).text(event.user).number(event.count);
      if (!event.detail.isEmpty()) {
        row.text(event.detail);
      }
    }
    return row.toBytes();
  }
}
