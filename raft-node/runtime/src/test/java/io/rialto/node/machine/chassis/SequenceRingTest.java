package io.rialto.node.machine.chassis;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ring answers as a plain map would, in memory that follows the number of commands. */
class SequenceRingTest {
  private static final int WINDOW = ChassisLimits.STANDARD.sequenceWindow();

  @Test
  void aFewSequencesAtTheEndOfTheWindowTakeLittleMemory() {
    long bytes =
        allocatedBy(
            () -> {
              SequenceRing ring = new SequenceRing();
              for (int sequence = WINDOW - 10; sequence < WINDOW; sequence++) {
                ring.put(sequence, 1);
              }
            });

    assertThat(bytes).isLessThan(4_096);
  }

  @Test
  void denseSequencesAllocateNothingOnceTheRingHasGrown() {
    SequenceRing ring = new SequenceRing();
    long[] next = {1};
    Runnable slide =
        () -> {
          for (int i = 0; i < 10_000; i++) {
            ring.forgetBelow(next[0] - 1_030);
            ring.put(next[0]++, 1);
          }
        };

    assertThat(allocatedBy(slide)).isLessThan(1_024);
  }

  @Test
  void aRingThatWasFullOnceIsSmallAgainWhenCompacted() {
    SequenceRing ring = new SequenceRing();
    for (int sequence = 1; sequence <= WINDOW; sequence++) {
      ring.put(sequence, 7);
    }
    ring.forgetBelow(WINDOW);

    assertThat(allocatedBy(ring::compacted)).isLessThan(4_096);
    assertThat(ring.compacted().indexOf(WINDOW)).isEqualTo(7);
  }

  /** Of the second run: the first one also loads classes. */
  private static long allocatedBy(Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    work.run();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100, 3_000, 65_536})
  void answersAsAMapDoes(int spread) {
    Random random = new Random(spread);
    for (long start : new long[] {1, Long.MAX_VALUE - 2_000L * spread}) {
      SequenceRing ring = new SequenceRing();
      TreeMap<Long, Long> model = new TreeMap<>();
      long lowest = start;
      ring.forgetBelow(lowest);
      for (long index = 1; index <= 1_000; index++) {
        long sequence = lowest + random.nextInt(spread);
        ring.put(sequence, index);
        model.put(sequence, index);
        long probe = lowest + random.nextInt(spread);
        assertThat(ring.indexOf(probe)).isEqualTo(model.getOrDefault(probe, 0L));
        if (random.nextInt(20) == 0) {
          lowest += random.nextInt(spread) / (1 + random.nextInt(10));
          ring.forgetBelow(lowest);
          for (long gone : model.headMap(lowest).keySet()) {
            assertThat(ring.indexOf(gone)).isZero();
          }
          model.headMap(lowest).clear();
          ring = random.nextBoolean() ? ring.compacted() : ring;
          for (long kept : model.keySet()) {
            assertThat(ring.indexOf(kept)).isEqualTo(model.get(kept));
          }
        }
      }
    }
  }
}
