package io.rialto.node.machine.rows;

import static io.rialto.node.machine.rows.KeyRange.isBefore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Ranges of one table that are known to hold only deleted rows, so that scans can jump over them.
 * It is a cache: forgetting a range costs time, but changes no result. Immutable.
 */
public final class EmptyRanges {
  public static final EmptyRanges NONE = new EmptyRanges(List.of());

  /** With more, half of them are forgotten. */
  static final int RANGES_MAX = 4_096;

  /** Sorted; no two overlap or touch. */
  private final List<KeyRange> ranges;

  private EmptyRanges(List<KeyRange> ranges) {
    List<KeyRange> kept = ranges;
    while (kept.size() > RANGES_MAX) {
      List<KeyRange> all = kept;
      kept = IntStream.range(0, all.size() / 2).mapToObj(at -> all.get(2 * at)).toList();
    }
    this.ranges = kept;
  }

  /** In key order. */
  public List<KeyRange> list() {
    return Collections.unmodifiableList(ranges);
  }

  /** From the first range to the last; empty if there is none. */
  public Optional<KeyRange> span() {
    return ranges.isEmpty()
        ? Optional.empty()
        : Optional.of(ranges.get(0).span(ranges.get(ranges.size() - 1)));
  }

  public EmptyRanges with(KeyRange added) {
    if (added.isEmpty()) {
      return this;
    }
    int at = firstEndingAfter(added.from());
    if (at > 0 && Arrays.equals(ranges.get(at - 1).to(), added.from())) {
      at--;
    }
    List<KeyRange> next = new ArrayList<>(ranges.subList(0, at));
    KeyRange merged = added;
    while (at < ranges.size() && !isBefore(merged.to(), ranges.get(at).from())) {
      merged = merged.span(ranges.get(at++));
    }
    next.add(merged);
    next.addAll(ranges.subList(at, ranges.size()));
    return new EmptyRanges(next);
  }

  /**
   * Cuts the ranges at keys that have got a row.
   *
   * @param keys sorted
   * @param isWorthKeeping is asked about each piece, since most hide no deleted row
   */
  public EmptyRanges cutAt(List<byte[]> keys, Predicate<KeyRange> isWorthKeeping) {
    List<KeyRange> next = new ArrayList<>();
    int copied = 0;
    int key = 0;
    while (key < keys.size()) {
      int at = firstEndingAfter(keys.get(key));
      if (at == ranges.size() || !ranges.get(at).contains(keys.get(key))) {
        key++;
        continue;
      }
      next.addAll(ranges.subList(copied, at));
      copied = at + 1;
      KeyRange rest = ranges.get(at);
      for (; key < keys.size() && isBefore(keys.get(key), rest.to()); key++) {
        keep(new KeyRange(rest.from(), keys.get(key)), isWorthKeeping, next);
        rest = new KeyRange(KeyRange.after(keys.get(key)), rest.to());
      }
      keep(rest, isWorthKeeping, next);
    }
    if (copied == 0) {
      return this;
    }
    next.addAll(ranges.subList(copied, ranges.size()));
    return new EmptyRanges(next);
  }

  private static void keep(
      KeyRange piece, Predicate<KeyRange> isWorthKeeping, List<KeyRange> kept) {
    if (!piece.isEmpty() && isWorthKeeping.test(piece)) {
      kept.add(piece);
    }
  }

  /** The first part of a range that may hold rows; an empty one if there is none. */
  KeyRange firstOutside(byte[] from, byte[] to) {
    int at = firstEndingAfter(from);
    byte[] start =
        at < ranges.size() && ranges.get(at).contains(from) ? ranges.get(at++).to() : from;
    boolean endsEarly = at < ranges.size() && isBefore(ranges.get(at).from(), to);
    return new KeyRange(start, endsEarly ? ranges.get(at).from() : to);
  }

  private int firstEndingAfter(byte[] key) {
    int low = 0;
    int high = ranges.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore(key, ranges.get(middle).to())) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
