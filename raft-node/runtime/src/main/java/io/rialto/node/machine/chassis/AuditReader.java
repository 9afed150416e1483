package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Reads the audit log out of a consistent view of the rows; stateless, any thread. A range must
 * begin above the {@link ArchiveState#watermark}.
 */
public final class AuditReader {

  private static final long LOOK_BACK_ENTRIES = 1_024;

  private AuditReader() {}

  /**
   * Visits the events of each entry from one log index up to another, in log order, until the
   * visitor returns false.
   */
  public static void everyone(
      StateReader reader, long fromIndex, long upToIndex, Predicate<AuditBlock> visitor) {
    if (fromIndex <= upToIndex) {
      reader.scan(
          Table.AUDIT,
          Keys.audit(fromIndex),
          Keys.audit(upToIndex + 1),
          (key, block) -> visitor.test(open(key, block)));
    }
  }

  /**
   * The same for entries that have events of one user; those of the others in the same entries are
   * among them.
   */
  public static void ofUser(
      StateReader reader, String user, long upToIndex, Predicate<AuditBlock> visitor) {
    ofUser(reader, user, 0, upToIndex, visitor);
  }

  /** The same from a log index on. */
  public static void ofUser(
      StateReader reader,
      String user,
      long fromIndex,
      long upToIndex,
      Predicate<AuditBlock> visitor) {
    entriesOf(
        reader,
        user,
        fromIndex,
        upToIndex,
        index -> {
          AuditBlock block = at(reader, index);
          return !block.users().contains(user) || visitor.test(block);
        });
  }

  /** The block of an entry that has one. */
  public static AuditBlock at(StateReader reader, long index) {
    return AuditBlock.open(index, reader.get(Table.AUDIT, Keys.audit(index)));
  }

  /**
   * Visits the log indexes of a user's entries, ascending, until the visitor returns false. Those
   * of users with the same hash may be among them.
   */
  public static void entriesOf(
      StateReader reader, String user, long fromIndex, long upToIndex, LongPredicate visitor) {
    new OfUser(reader, user, fromIndex, upToIndex, visitor).visitAll();
  }

  /** The last so many of those. It looks back ever further, since the index is read forwards. */
  public static Deque<Long> latestEntriesOf(
      StateReader reader, String user, long fromIndex, long upToIndex, long count) {
    for (long span = LOOK_BACK_ENTRIES; ; span *= 4) {
      long start =
          Math.max(fromIndex, Math.min(upToIndex, AppliedMark.read(reader).index()) - span);
      Deque<Long> latest = new ArrayDeque<>();
      entriesOf(
          reader,
          user,
          start,
          upToIndex,
          index -> {
            if (latest.size() == count) {
              latest.removeFirst();
            }
            return latest.add(index);
          });
      if (latest.size() == count || start == fromIndex) {
        return latest;
      }
    }
  }

  /**
   * Visits the blocks of all entries behind a log index.
   *
   * @return false if there are more than {@code entriesMax}, or some are archived; then not all
   *     were visited
   */
  public static boolean behind(
      StateReader reader, long index, int entriesMax, Consumer<AuditBlock> visitor) {
    if (index < ArchiveState.in(reader).watermark()) {
      return false;
    }
    int[] entriesLeft = {entriesMax};
    reader.scan(
        Table.AUDIT,
        Keys.audit(index + 1),
        null,
        (key, block) -> {
          visitor.accept(open(key, block));
          return entriesLeft[0]-- > 0;
        });
    return entriesLeft[0] >= 0;
  }

  private static AuditBlock open(byte[] key, byte[] block) {
    return AuditBlock.open(new RowDecoder(key).fixed8(), block);
  }

  /** One user's entries: those that earlier forms have indexed, those indexed since, the rest. */
  private record OfUser(
      StateReader reader, String user, long fromIndex, long upToIndex, LongPredicate visitor) {

    void visitAll() {
      int bucket = AuditIndex.bucket(user);
      boolean goesOn =
          visitIndexed(
              Table.AUDIT_BY_USER,
              Keys.userStart(user),
              Keys.userEnd(user),
              AuditIndex::decodeEarlierForm);
      goesOn =
          goesOn
              && visitIndexed(
                  Table.AUDIT_INDEX,
                  Keys.auditIndex(bucket, fromIndex),
                  Keys.auditIndex(bucket + 1, 0),
                  (key, row) -> AuditIndex.decode(key, row, user));
      if (goesOn) {
        reader.scan(
            Table.AUDIT,
            Keys.audit(Math.max(fromIndex, AuditIndex.indexedUpTo(reader) + 1)),
            null,
            this::visitUnindexed);
      }
    }

    /** Visits what the rows of an index name; says whether to go on. */
    private boolean visitIndexed(
        Table table, byte[] from, byte[] to, BiFunction<byte[], byte[], List<Long>> decode) {
      boolean[] goesOn = {true};
      reader.scan(table, from, to, (key, row) -> goesOn[0] = visitNamed(decode.apply(key, row)));
      return goesOn[0];
    }

    private boolean visitNamed(List<Long> indexes) {
      for (long index : indexes) {
        if (index > upToIndex || (index >= fromIndex && !visitor.test(index))) {
          return false;
        }
      }
      return true;
    }

    private boolean visitUnindexed(byte[] key, byte[] block) {
      long index = new RowDecoder(key).fixed8();
      return index <= upToIndex
          && (!AuditBlock.open(block).users().contains(user) || visitor.test(index));
    }
  }
}
