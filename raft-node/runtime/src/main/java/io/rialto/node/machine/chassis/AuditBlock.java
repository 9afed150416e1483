package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One entry's audit events: a value of the AUDIT table. It begins with its format version, then
 * what its events share. An event is its type, its user's place in the list, its transaction
 * number, and whatever its machine writes behind them.
 *
 * @param index of its entry; 0 if it was opened without one
 * @param users in the order of their first event
 * @param count how many events there are
 * @param events stands before the first one; they can be read once
 */
public record AuditBlock(
    long index,
    long logTimeMillis,
    String server,
    List<String> users,
    long count,
    RowDecoder events) {
  private static final int FORMAT_VERSION = 1;

  /** Throws {@link IllegalStateException} on a damaged block. */
  public static AuditBlock open(byte[] row) {
    return open(0, row);
  }

  /** The same for the entry with this log index. */
  public static AuditBlock open(long index, byte[] row) {
    RowDecoder decoder = new RowDecoder(row);
    int version = decoder.byte1();
    if (version != FORMAT_VERSION) {
      throw new IllegalStateException("an audit block of unknown format " + version);
    }
    long logTimeMillis = decoder.number();
    String server = decoder.text();
    List<String> users = new ArrayList<>();
    for (long left = decoder.number(); left > 0; left--) {
      users.add(decoder.text());
    }
    return new AuditBlock(index, logTimeMillis, server, users, decoder.number(), decoder);
  }

  /** Reads no more of a block than that. */
  public static long logTimeOf(byte[] row) {
    return new RowDecoder(row, 1).number();
  }

  /** Writes the block of one entry's events while they happen. */
  public static final class Writer {
    private final Map<String, Integer> places = new LinkedHashMap<>();
    private final RowEncoder names = new RowEncoder();
    private final RowEncoder events = new RowEncoder();
    private final List<String> possiblyNewUsers = new ArrayList<>();
    private int count;

    /** To be told of every user of an event who is not known to have had one before. */
    public void mayBeNew(String user) {
      possiblyNewUsers.add(user);
    }

    List<String> possiblyNewUsers() {
      return possiblyNewUsers;
    }

    /** From 0. Whoever asks writes an event, for the block names the user from now on. */
    public int placeOf(String user) {
      Integer known = places.putIfAbsent(user, places.size());
      if (known != null) {
        return known;
      }
      names.text(user);
      return places.size() - 1;
    }

    /** Begins an event; returns where its fields go. */
    public RowEncoder begin(int type, int placeOfUser, long number) {
      count++;
      return events.byte1(type).number(placeOfUser).number(number);
    }

    /** Of the events and names so far. */
    public int bytes() {
      return names.length() + events.length();
    }

    boolean isEmpty() {
      return count == 0;
    }

    Set<String> users() {
      return places.keySet();
    }

    byte[] toBytes(Moment moment) {
      RowEncoder block = new RowEncoder();
      block.byte1(FORMAT_VERSION).number(moment.logTimeMillis()).text(moment.server());
      block.number(places.size()).append(names);
      return block.number(count).append(events).toBytes();
    }
  }
}
