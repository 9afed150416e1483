package io.rialto.node.machine.rows;

import io.rialto.node.machine.rows.StateReader.RowVisitor;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Scans stored rows with changes laid over them. It shows the rows as they were when it began, but
 * copies the changes only if its visitor makes one that lies ahead.
 */
public final class MergedScan {
  private final SkippingScan scan;
  private NavigableMap<byte[], byte[]> changed;
  private boolean isOnCopy;
  private Map.Entry<byte[], byte[]> nextChange;

  /**
   * Prepares a scan.
   *
   * @param changed where a null value deletes
   * @param foundEmpty is told of ranges in which the changes have deleted many rows, and left none
   */
  public MergedScan(
      NavigableMap<byte[], byte[]> changed,
      KeyRange range,
      RowVisitor visitor,
      Consumer<KeyRange> foundEmpty) {
    this.changed = changed;
    scan =
        new SkippingScan(
            range,
            visitor,
            empty -> {
              if (!isOnCopy) {
                foundEmpty.accept(empty);
              }
            });
  }

  public void run(StateReader stored, Table table, EmptyRanges known) {
    scan.run(
        known,
        part -> {
          nextChange = changed.ceilingEntry(part.from());
          stored.scan(table, part.from(), part.to(), this::visitStored);
          visitChangesBefore(part.to());
        });
  }

  /** To be called before each change that is made while the scan runs. */
  public void beforeChange(byte[] key) {
    if (!isOnCopy && scan.rest().contains(key)) {
      changed = new TreeMap<>(scan.rest().of(changed));
      isOnCopy = true;
    }
  }

  private boolean visitStored(byte[] key, byte[] value) {
    if (!visitChangesBefore(key)) {
      return false;
    }
    boolean isChanged = nextChange != null && Arrays.equals(nextChange.getKey(), key);
    return isChanged ? visitChangesBefore(KeyRange.after(key)) : scan.visit(key, value);
  }

  private boolean visitChangesBefore(byte[] end) {
    while (scan.goesOn() && nextChange != null && KeyRange.isBefore(nextChange.getKey(), end)) {
      if (nextChange.getValue() == null) {
        scan.skip(1);
      } else {
        scan.visit(nextChange.getKey(), nextChange.getValue());
      }
      nextChange = changed.higherEntry(nextChange.getKey());
    }
    return scan.goesOn();
  }
}
