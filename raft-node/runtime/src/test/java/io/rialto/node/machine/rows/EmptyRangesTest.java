package io.rialto.node.machine.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EmptyRangesTest {
  private static final int KEYS = 60;

  @Test
  void aScanReadsExactlyTheKeysOutsideTheRanges() {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    Random random = new Random(seed);
    EmptyRanges ranges = EmptyRanges.NONE;
    BitSet model = new BitSet();
    for (int round = 0; round < 3_000; round++) {
      int from = random.nextInt(KEYS);
      int to = Math.min(KEYS, from + random.nextInt(8));
      ranges = ranges.with(new KeyRange(key(from), to == KEYS ? null : key(to)));
      model.set(from, to);
      int[] put = random.ints(random.nextInt(6), 0, KEYS).sorted().toArray();
      ranges =
          ranges.cutAt(Arrays.stream(put).mapToObj(EmptyRangesTest::key).toList(), piece -> true);
      Arrays.stream(put).forEach(model::clear);

      int start = random.nextInt(KEYS);
      int end = random.nextInt(start, KEYS + 1);
      List<Integer> read = new ArrayList<>();
      new SkippingScan(
              new KeyRange(key(start), end == KEYS ? null : key(end)),
              (key, row) -> true,
              found -> {})
          .run(
              ranges,
              part ->
                  IntStream.range(0, KEYS)
                      .filter(number -> part.contains(key(number)))
                      .forEach(read::add));

      assertThat(read)
          .as("seed %d", seed)
          .isEqualTo(
              IntStream.range(start, end).filter(number -> !model.get(number)).boxed().toList());
    }
  }

  @Test
  void theirNumberIsBounded() {
    List<byte[]> keys =
        IntStream.range(0, 5 * EmptyRanges.RANGES_MAX).mapToObj(number -> key(2 * number)).toList();

    EmptyRanges pieces =
        EmptyRanges.NONE.with(new KeyRange(key(0), null)).cutAt(keys, piece -> true);

    assertThat(pieces.list()).hasSizeBetween(EmptyRanges.RANGES_MAX / 2, EmptyRanges.RANGES_MAX);
  }

  /** An odd number's key directly follows that of the number before. */
  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES + number % 2).putInt(number / 2).array();
  }
}
