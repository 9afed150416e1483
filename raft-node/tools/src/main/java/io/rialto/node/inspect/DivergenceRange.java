package io.rialto.node.inspect;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Where two hash chains part. A chain never forgets: equal values after an entry prove equal
 * changes up to it, and different values prove a difference at or before it.
 *
 * @param agreed the last entry after which both are proven equal; 0 if there is none
 * @param differed the first later entry after which they are proven to differ; {@link #NEVER} if
 *     there is none
 */
record DivergenceRange(long agreed, long differed) {
  static final long NEVER = Long.MAX_VALUE;

  /** By the hashes that both are known to have had after the same entries. */
  static DivergenceRange of(NavigableMap<Long, ByteString> a, NavigableMap<Long, ByteString> b) {
    long differed = NEVER;
    for (Map.Entry<Long, ByteString> hash : a.descendingMap().entrySet()) {
      ByteString other = b.get(hash.getKey());
      if (hash.getValue().equals(other)) {
        return new DivergenceRange(hash.getKey(), differed);
      }
      differed = other == null ? differed : hash.getKey();
    }
    return new DivergenceRange(0, differed);
  }

  /**
   * Also uses hashes that only one of the two has after an entry, by way of a third chain: a
   * replica that is on that chain after an entry was on it after each earlier one.
   */
  DivergenceRange narrowed(
      NavigableMap<Long, ByteString> a,
      NavigableMap<Long, ByteString> b,
      NavigableMap<Long, ByteString> third) {
    DivergenceRange ofA = of(a, third);
    DivergenceRange ofB = of(b, third);
    DivergenceRange narrowed =
        new DivergenceRange(Math.max(agreed, Math.min(ofA.agreed, ofB.agreed)), differed);
    if (ofA.differed <= ofB.agreed) {
      return narrowed.differingAt(ofA.differed);
    }
    return ofB.differed <= ofA.agreed ? narrowed.differingAt(ofB.differed) : narrowed;
  }

  /** With one more entry after which they are proven to differ. */
  DivergenceRange differingAt(long index) {
    return index > agreed ? new DivergenceRange(agreed, Math.min(differed, index)) : this;
  }

  boolean isProven() {
    return differed != NEVER;
  }
}
