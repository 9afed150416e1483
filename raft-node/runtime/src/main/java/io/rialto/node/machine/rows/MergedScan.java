package io.rialto.node.machine.rows;

import io.rialto.node.machine.rows.StateReader.RowVisitor;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;

/** Is shown the stored rows, and puts the changed ones in between. */
public final class MergedScan implements RowVisitor {
  private final NavigableMap<byte[], byte[]> changed;
  private final RowVisitor visitor;
  private boolean goesOn = true;

  private MergedScan(NavigableMap<byte[], byte[]> changed, RowVisitor visitor) {
    this.changed = changed;
    this.visitor = visitor;
  }

  /**
   * Scans stored rows with changes laid over them.
   *
   * @param changed those of the range, where a null value deletes; it is emptied
   */
  public static void scan(
      NavigableMap<byte[], byte[]> changed,
      StateReader reader,
      Table table,
      byte[] from,
      byte[] to,
      RowVisitor visitor) {
    MergedScan merge = new MergedScan(changed, visitor);
    reader.scan(table, from, to, merge);
    merge.visitChangedUpTo(null);
  }

  @Override
  public boolean visit(byte[] key, byte[] value) {
    boolean isChanged = changed.containsKey(key);
    visitChangedUpTo(key);
    goesOn = goesOn && (isChanged || visitor.visit(key, value));
    return goesOn;
  }

  /** Inclusive; null for all that are left. */
  private void visitChangedUpTo(byte[] last) {
    while (goesOn
        && !changed.isEmpty()
        && (last == null || Arrays.compareUnsigned(changed.firstKey(), last) <= 0)) {
      Map.Entry<byte[], byte[]> row = changed.pollFirstEntry();
      goesOn = row.getValue() == null || visitor.visit(row.getKey(), row.getValue());
    }
  }
}
