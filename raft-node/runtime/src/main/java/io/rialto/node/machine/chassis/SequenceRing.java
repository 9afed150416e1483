package io.rialto.node.machine.chassis;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The log index at which each sequence of a window has been recorded. Grows with the window that is
 * in use.
 *
 * <p>A sequence beyond the ring's reach goes into a map, and the ring doubles only after many such
 * sequences. Memory thus follows the number of commands and not the numbers that a client gives
 * them, and a client that numbers densely is soon served by the ring alone.
 */
final class SequenceRing {
  private static final int CAPACITY_MIN = 16;

  /** The slots that one sequence beyond the reach earns the ring. */
  private static final int SLOTS_PER_SEQUENCE = 4;

  /** A map entry and its two boxes. */
  private static final int BEYOND_HEAP_BYTES = 88;

  /** By the sequence's lowest bits; 0 where nothing is recorded. */
  private long[] indexes = new long[CAPACITY_MIN];

  /** Holds only sequences beyond the ring's reach. */
  private final TreeMap<Long, Long> beyond = new TreeMap<>();

  private int putBeyondSinceGrowth;
  private long lowest = 1;

  /** The log index, or 0 if the sequence is not recorded, or below the window. */
  long indexOf(long sequence) {
    if (isInReach(sequence)) {
      return indexes[slot(sequence)];
    }
    return beyond.isEmpty() ? 0 : beyond.getOrDefault(sequence, 0L);
  }

  /** Records a sequence that is not below the window. */
  void put(long sequence, long index) {
    if (isInReach(sequence)) {
      indexes[slot(sequence)] = index;
      return;
    }
    beyond.put(sequence, index);
    putBeyondSinceGrowth++;
    if (putBeyondSinceGrowth * SLOTS_PER_SEQUENCE >= indexes.length) {
      putBeyondSinceGrowth = 0;
      grow();
      takeInReached();
    }
  }

  /** Moves the window's lower end up. */
  void forgetBelow(long newLowest) {
    if (newLowest - lowest >= indexes.length) {
      Arrays.fill(indexes, 0);
    } else {
      for (long sequence = lowest; sequence < newLowest; sequence++) {
        indexes[slot(sequence)] = 0;
      }
    }
    lowest = Math.max(lowest, newLowest);
    takeInReached();
  }

  /** About the heap that it takes for so many sequences, without what a compaction would free. */
  long heapBytes(int sequences) {
    long slots = Math.min(indexes.length, (long) sequences * SLOTS_PER_SEQUENCE);
    return slots * Long.BYTES + (long) beyond.size() * BEYOND_HEAP_BYTES;
  }

  /** A ring with the same content whose size follows that content, not what it once held. */
  SequenceRing compacted() {
    if (indexes.length == CAPACITY_MIN) {
      return this;
    }
    SequenceRing small = new SequenceRing();
    small.lowest = lowest;
    for (int offset = 0; offset < indexes.length; offset++) {
      long index = indexes[slot(lowest + offset)];
      if (index != 0) {
        small.put(lowest + offset, index);
      }
    }
    beyond.forEach(small::put);
    return small;
  }

  /** Moves what the ring reaches now out of the map, and drops what lies below the window. */
  private void takeInReached() {
    while (!beyond.isEmpty() && beyond.firstKey() - lowest < indexes.length) {
      Map.Entry<Long, Long> reached = beyond.pollFirstEntry();
      if (reached.getKey() >= lowest) {
        indexes[slot(reached.getKey())] = reached.getValue();
      }
    }
  }

  private boolean isInReach(long sequence) {
    return sequence >= lowest && sequence - lowest < indexes.length;
  }

  private int slot(long sequence) {
    return (int) sequence & (indexes.length - 1);
  }

  private void grow() {
    long[] smaller = indexes;
    indexes = new long[smaller.length * 2];
    for (long sequence = lowest; sequence < lowest + smaller.length; sequence++) {
      indexes[slot(sequence)] = smaller[(int) sequence & (smaller.length - 1)];
    }
  }
}
