package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** An immutable set of log indexes, as ascending ranges that do not touch. */
public record LogRanges(List<Range> ranges) {
  public static final LogRanges NONE = new LogRanges(List.of());

  /** Both ends are included, and are below {@link Long#MAX_VALUE}. */
  public record Range(long first, long last) {
    @Override
    public String toString() {
      return first + " to " + last;
    }
  }

  public LogRanges {
    List<Range> merged = new ArrayList<>();
    for (Range next : ranges.stream().sorted(Comparator.comparingLong(Range::first)).toList()) {
      Range before = merged.isEmpty() ? null : merged.get(merged.size() - 1);
      if (before != null && next.first <= before.last + 1) {
        merged.set(merged.size() - 1, new Range(before.first, Math.max(before.last, next.last)));
      } else if (next.first <= next.last) {
        merged.add(next);
      }
    }
    ranges = List.copyOf(merged);
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  public boolean contains(long index) {
    return ranges.stream().anyMatch(range -> range.first <= index && index <= range.last);
  }

  public LogRanges plus(LogRanges more) {
    return new LogRanges(Stream.concat(ranges.stream(), more.ranges.stream()).toList());
  }

  public LogRanges minus(LogRanges others) {
    List<Range> left = new ArrayList<>();
    for (Range range : ranges) {
      long first = range.first;
      for (Range gone : others.ranges) {
        if (gone.last >= first && gone.first <= range.last) {
          left.add(new Range(first, gone.first - 1));
          first = gone.last + 1;
        }
      }
      left.add(new Range(first, range.last));
    }
    return new LogRanges(left);
  }

  static LogRanges decode(RowDecoder row) {
    List<Range> ranges = new ArrayList<>();
    for (long left = row.number(); left > 0; left--) {
      ranges.add(new Range(row.number(), row.number()));
    }
    return new LogRanges(ranges);
  }

  void encodeInto(RowEncoder row) {
    row.number(ranges.size());
    ranges.forEach(range -> row.number(range.first).number(range.last));
  }
}
