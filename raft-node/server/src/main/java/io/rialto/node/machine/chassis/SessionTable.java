package io.rialto.node.machine.chassis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Open sessions and the replies that their clients may still ask for again
 * (docs/concepts/sessions.md). Sessions are in memory, the longest unused first; replies are read
 * from their rows when asked for.
 */
final class SessionTable {

  /** A block that was read; who asks for one of its replies mostly asks for the others next. */
  private record ReadBlock(long session, long index, Map<Long, byte[]> replies) {}

  private final Rows rows;
  private final int sessionsMax;
  private final LinkedHashMap<Long, Session> open = new LinkedHashMap<>();
  private final List<Session> inUse = new ArrayList<>();
  private ReadBlock latestRead = new ReadBlock(0, 0, new LinkedHashMap<>());
  private long nextId;

  SessionTable(Rows rows, int sessionsMax) {
    this.rows = rows;
    this.sessionsMax = sessionsMax;
    byte[] next = rows.get(Table.META, Keys.NEXT_SESSION);
    nextId = next == null ? 1 : new RowDecoder(next).number();
    List<Session> stored = new ArrayList<>();
    rows.scan(
        Table.SESSIONS, new byte[0], null, (key, value) -> stored.add(Session.decode(key, value)));
    stored.sort(Comparator.comparingLong(Session::lastUseMillis));
    stored.forEach(session -> open.put(session.id(), session));
    rows.scan(
        Table.REPLIES,
        new byte[0],
        null,
        (key, value) -> {
          RowDecoder decoder = new RowDecoder(key);
          Session session = open.get(decoder.fixed8());
          long index = decoder.fixed8();
          if (session == null) {
            throw new IllegalStateException("replies of entry " + index + " without their session");
          }
          session.hasBlock(index, ReplyBlocks.sequences(value));
          return true;
        });
  }

  /** How many are open. */
  int count() {
    return open.size();
  }

  /** A life of the cluster begins. */
  void begin(ClusterLife life) {
    if (life.endsSessions()) {
      open.values().forEach(session -> session.end(rows));
      open.clear();
      nextId = 0;
    }
    countFrom(Math.max(nextId, life.firstSession()));
  }

  private void countFrom(long id) {
    nextId = id;
    rows.put(Table.META, Keys.NEXT_SESSION, new RowEncoder().number(nextId).toBytes());
  }

  /** The id of the owner's new session, or 0 at the limit, if none has to make room. */
  long open(String owner, Moment moment) {
    if (open.size() >= sessionsMax && rows.haveFifthForm()) {
      makeRoom(moment);
    }
    if (open.size() >= sessionsMax) {
      return 0;
    }
    Session session = Session.opened(nextId, owner, moment);
    countFrom(nextId + 1);
    open.put(session.id(), session);
    use(session.id(), owner, moment);
    return session.id();
  }

  /**
   * Ends those that have been unused for longest, if that is long enough. Where several were used
   * last at the same log time, all of them: in which order does not survive a restart.
   */
  private void makeRoom(Moment moment) {
    long longest = longestUnused().lastUseMillis();
    if (moment.isPast(longest, ChassisLimits.SESSION_SPARED_MILLIS)) {
      while (!open.isEmpty() && longestUnused().lastUseMillis() == longest) {
        end(longestUnused());
      }
    }
  }

  /** Ends a session at its owner's wish; one that is not open stays so. */
  void end(long id, String owner) {
    Session session = open.get(id);
    if (session != null && session.owner().equals(owner)) {
      inUse.remove(session);
      end(session);
    }
  }

  private Session longestUnused() {
    return open.values().iterator().next();
  }

  private void end(Session session) {
    open.remove(session.id());
    session.end(rows);
  }

  /** The owner's open session, which is in use now; null if there is none of this id. */
  Session use(long id, String owner, Moment moment) {
    Session session = open.get(id);
    if (session == null || !session.owner().equals(owner)) {
      return null;
    }
    if (session.use(moment)) {
      open.remove(id);
      open.put(id, session);
      inUse.add(session);
    }
    return session;
  }

  /** What the sequence has come to, or null if nothing is recorded. */
  byte[] recorded(Session session, long sequence, Moment moment) {
    long index = session.blockOf(sequence);
    if (index == 0) {
      return null;
    }
    return index == moment.index()
        ? session.fresh(sequence)
        : block(session.id(), index).get(sequence);
  }

  private Map<Long, byte[]> block(long session, long index) {
    if (latestRead.session() != session || latestRead.index() != index) {
      byte[] row = rows.get(Table.REPLIES, Keys.replies(session, index));
      latestRead = new ReadBlock(session, index, ReplyBlocks.decode(row));
    }
    return latestRead.replies();
  }

  /** Ends the sessions that nobody has used for 24 hours. */
  void endUnused(Moment moment) {
    while (!open.isEmpty()
        && moment.isPast(longestUnused().lastUseMillis(), ChassisLimits.SESSION_LIFE_MILLIS)) {
      end(longestUnused());
    }
  }

  /** Writes what the entry has changed. */
  void endEntry(Moment moment) {
    inUse.forEach(session -> session.endEntry(moment, rows));
    inUse.clear();
  }
}
