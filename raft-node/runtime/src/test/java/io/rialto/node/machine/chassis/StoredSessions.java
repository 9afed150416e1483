package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.StateReader;

/** What a chassis finds of its sessions in stored rows. */
public final class StoredSessions {
  private StoredSessions() {}

  /** The stored reply to a sequence; null if there is none. */
  public static byte[] recorded(StateReader state, long session, long sequence, Moment moment) {
    SessionTable sessions = new SessionTable(new Rows(state), 10);
    return sessions.recorded(sessions.use(session, "", moment), sequence, moment);
  }
}
