package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Each name that the audit log has, with the log index of its first event, so that neither a rule
 * nor a reader has to search the archive for it. Kept from the first archive policy or retention
 * period on.
 */
public final class KnownUsers {
  private static final int NAMES_IN_MEMORY = 100_000;

  /** From storage format 10 on, so many bytes of a block count as one more name. */
  private static final int BYTES_PER_NAME = 1_024;

  private final Rows rows;

  /** Names that {@link #catchUp} has noted already. It spares reads, and changes no result. */
  private final Set<String> caughtUp = new LinkedHashSet<>();

  KnownUsers(Rows rows) {
    this.rows = rows;
  }

  /** Whether an entry up to a log index has an event of this user. It reads no archived row. */
  public static boolean has(StateReader reader, String user, long upToIndex) {
    return firstIndex(reader, user) <= upToIndex;
  }

  /** Of the user's first event; {@link Long#MAX_VALUE} if there is none. */
  public static long firstIndex(StateReader reader, String user) {
    if (ArchiveState.in(reader).knowsAllUsers()) {
      return stored(reader, user);
    }
    long[] first = {Long.MAX_VALUE};
    AuditReader.entriesOf(
        reader,
        user,
        0,
        Long.MAX_VALUE,
        index -> {
          if (AuditBlock.open(reader.get(Table.AUDIT, Keys.audit(index))).users().contains(user)) {
            first[0] = index;
          }
          return first[0] != index;
        });
    return first[0];
  }

  private static long stored(StateReader reader, String user) {
    byte[] row = reader.get(Table.KNOWN_USERS, Keys.userStart(user));
    return row == null ? Long.MAX_VALUE : new RowDecoder(row).number();
  }

  void note(String user, long index) {
    if (!user.isEmpty() && index < stored(rows, user)) {
      rows.put(Table.KNOWN_USERS, Keys.userStart(user), new RowEncoder().number(index).toBytes());
    }
  }

  /** Notes the users of a bounded part of the entries in a range; returns how far it came. */
  long catchUp(long afterIndex, long upToIndex) {
    long[] reached = {upToIndex};
    int[] namesLeft = {ChassisLimits.KNOWN_USERS_PER_ENTRY_MAX};
    rows.scan(
        Table.AUDIT,
        Keys.audit(afterIndex + 1),
        Keys.audit(upToIndex + 1),
        (key, block) -> {
          long index = new RowDecoder(key).fixed8();
          for (String user : AuditBlock.open(block).users()) {
            if (caughtUp.add(user)) {
              note(user, index);
            }
            namesLeft[0]--;
          }
          if (rows.has(Feature.AUDIT_RETENTION)) {
            namesLeft[0] -= block.length / BYTES_PER_NAME;
          }
          reached[0] = namesLeft[0] > 0 ? upToIndex : index;
          return namesLeft[0] > 0;
        });
    if (reached[0] == upToIndex || caughtUp.size() > NAMES_IN_MEMORY) {
      caughtUp.clear();
    }
    return reached[0];
  }
}
