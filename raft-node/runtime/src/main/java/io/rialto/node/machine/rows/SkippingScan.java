package io.rialto.node.machine.rows;

import io.rialto.node.machine.rows.StateReader.RowVisitor;
import java.util.function.Consumer;

/**
 * One scan that jumps over {@link EmptyRanges}, and reports further ones: wherever it took many
 * steps to get from one row to the next. A queue that has delivered a million jobs thus finds its
 * first row as quickly as a new one.
 */
public final class SkippingScan {
  /** From this many steps over deleted rows on, a range is worth remembering. */
  public static final int STEPS_MIN = 16;

  /** What a jump counts as, so that ranges with no row between them are merged. */
  private static final int JUMP_STEPS = 4;

  private final KeyRange range;
  private final RowVisitor visitor;
  private final Consumer<KeyRange> foundEmpty;
  private byte[] lastVisited;
  private long steps;
  private boolean goesOn = true;

  /**
   * Prepares a scan.
   *
   * @param foundEmpty is told of a range before the row behind it is visited
   */
  public SkippingScan(KeyRange range, RowVisitor visitor, Consumer<KeyRange> foundEmpty) {
    this.range = range;
    this.visitor = visitor;
    this.foundEmpty = foundEmpty;
  }

  /**
   * Runs it, once.
   *
   * @param source passes what it meets in a part of the range to {@link #skip} and {@link #visit}
   */
  public void run(EmptyRanges known, Consumer<KeyRange> source) {
    KeyRange part = known.firstOutside(range.from(), range.to());
    while (goesOn && !part.isEmpty()) {
      source.accept(part);
      steps += JUMP_STEPS;
      part = known.firstOutside(part.to(), range.to());
    }
    if (goesOn) {
      reach(range.to());
    }
  }

  public void skip(long deletedRows) {
    steps += deletedRows;
  }

  /** Returns false to stop. The key must not be changed afterwards. */
  public boolean visit(byte[] key, byte[] value) {
    reach(key);
    lastVisited = key;
    goesOn = visitor.visit(key, value);
    return goesOn;
  }

  boolean goesOn() {
    return goesOn;
  }

  /** What lies behind the last row that was visited. */
  KeyRange rest() {
    return lastVisited == null ? range : new KeyRange(KeyRange.after(lastVisited), range.to());
  }

  private void reach(byte[] key) {
    if (steps >= STEPS_MIN) {
      foundEmpty.accept(new KeyRange(rest().from(), key));
    }
    steps = 0;
  }
}
