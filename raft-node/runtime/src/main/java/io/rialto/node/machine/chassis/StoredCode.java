package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The jar of a custom state machine as part of the replicated state, since storage format 6.
 * Whoever has the rows after one entry has the code for the next one, so a snapshot, a backup or a
 * disk needs nothing beside it. The rows hold the jar in force and at most one that is arriving.
 */
public final class StoredCode {
  private static final int ROW_BYTES = 262_144;

  private StoredCode() {}

  /** The digest of the jar in force; empty if the rows hold none. */
  public static String digestIn(StateReader rows) {
    byte[] row = rows.get(Table.META, Keys.CODE);
    return row == null ? "" : new RowDecoder(row).text();
  }

  /** The first entry that the jar in force has applied; empty if it came before format 10. */
  public static OptionalLong firstIndexIn(StateReader rows) {
    byte[] row = rows.get(Table.META, Keys.CODE);
    if (row == null) {
      return OptionalLong.empty();
    }
    RowDecoder inForce = new RowDecoder(row);
    inForce.skipBlock();
    return inForce.isAtEnd() ? OptionalLong.empty() : OptionalLong.of(inForce.number());
  }

  /** The first entry of a jar that takes these rows over now; 1 if no rule has run on them. */
  public static long firstIndexOfNextJar(StateReader rows) {
    return MachineMark.in(rows).version() == 0 ? 1 : AppliedMark.read(rows).index() + 1;
  }

  /** The jar in force; empty if the rows hold none. */
  public static Optional<Code> in(StateReader rows) {
    String digest = digestIn(rows);
    return digest.isEmpty() ? Optional.empty() : Optional.of(read(rows, digest));
  }

  /** Throws {@link IllegalStateException} unless the rows hold all of that jar. */
  public static Code read(StateReader rows, String digest) {
    RowEncoder whole = new RowEncoder();
    rows.scan(
        Table.CODE,
        Keys.userStart(digest),
        Keys.userEnd(digest),
        (key, value) -> {
          whole.raw(value);
          return true;
        });
    Code code = new Code(whole.toBytes());
    if (!code.digest().equals(digest)) {
      throw new IllegalStateException("the stored jar " + digest + " is incomplete");
    }
    return code;
  }

  /** Stores a part. The last one puts its jar in force. */
  static void add(Rows rows, CodePart part) {
    if (part.offset() == 0) {
      deleteAllBut(rows, digestIn(rows));
    }
    byte[] bytes = part.bytes();
    for (int from = 0; from < bytes.length; from += ROW_BYTES) {
      rows.put(
          Table.CODE,
          new RowEncoder()
              .raw(Keys.userStart(part.digest()))
              .fixed4(part.offset() + from)
              .toBytes(),
          Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + ROW_BYTES)));
    }
    if (part.isLast()) {
      deleteAllBut(rows, part.digest());
      RowEncoder inForce = new RowEncoder().text(part.digest());
      if (rows.has(Feature.JAR_INDEX)) {
        inForce.number(firstIndexOfNextJar(rows));
      }
      rows.put(Table.META, Keys.CODE, inForce.toBytes());
    }
  }

  private static void deleteAllBut(Rows rows, String digest) {
    byte[] kept = Keys.userStart(digest);
    List<byte[]> others = new ArrayList<>();
    rows.scan(
        Table.CODE,
        new byte[0],
        null,
        (key, value) -> {
          if (!Arrays.equals(key, 0, kept.length, kept, 0, kept.length)) {
            others.add(key);
          }
          return true;
        });
    others.forEach(key -> rows.delete(Table.CODE, key));
  }
}
