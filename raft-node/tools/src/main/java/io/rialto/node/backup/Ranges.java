package io.rialto.node.backup;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.rialto.proto.cluster.BackupRange;
import java.util.List;
import java.util.stream.Collectors;

/** A set of log indexes. All bounds are inclusive, and neighbouring ranges merge. */
final class Ranges {
  private final RangeSet<Long> set = TreeRangeSet.create();

  static Ranges of(List<BackupRange> ranges) {
    Ranges of = new Ranges();
    ranges.forEach(range -> of.add(range.getFirstLogIndex(), range.getLastLogIndex()));
    return of;
  }

  /** Adds nothing if the last is before the first. */
  Ranges add(long first, long last) {
    if (first <= last) {
      set.add(Range.closedOpen(first, last + 1));
    }
    return this;
  }

  Ranges minus(Ranges others) {
    Ranges rest = new Ranges();
    rest.set.addAll(set);
    rest.set.removeAll(others.set);
    return rest;
  }

  boolean contains(long index) {
    return set.contains(index);
  }

  boolean overlaps(long first, long last) {
    return set.intersects(Range.closedOpen(first, last + 1));
  }

  boolean encloses(long first, long last) {
    return first > last || set.encloses(Range.closedOpen(first, last + 1));
  }

  boolean isEmpty() {
    return set.isEmpty();
  }

  /** In order. */
  List<BackupRange> list() {
    return set.asRanges().stream()
        .map(
            range ->
                BackupRange.newBuilder()
                    .setFirstLogIndex(range.lowerEndpoint())
                    .setLastLogIndex(range.upperEndpoint() - 1)
                    .build())
        .toList();
  }

  /** As {@code [[first,last],…]}. */
  String json() {
    return list().stream()
        .map(range -> "[" + range.getFirstLogIndex() + "," + range.getLastLogIndex() + "]")
        .collect(Collectors.joining(",", "[", "]"));
  }

  @Override
  public String toString() {
    return list().stream()
        .map(range -> range.getFirstLogIndex() + " to " + range.getLastLogIndex())
        .collect(Collectors.joining(", "));
  }
}
