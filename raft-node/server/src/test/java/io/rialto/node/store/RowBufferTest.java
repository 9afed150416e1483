package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RowBufferTest {
  @ParameterizedTest
  @EnumSource(names = {"ACCOUNTS", "PENDING"})
  void itHoldsWhatASortedMapHoldsWhileItGrowsAndShrinks(Table table) {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    Random random = new Random(seed);
    RowBuffer buffer = new RowBuffer(table);
    for (int changes : new int[] {5_000, 3, 0, 3, 3, 2_000}) {
      TreeMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
      for (int change = 0; change < changes; change++) {
        byte[] key = bytes(random, 7);
        assertThat(buffer.contains(key)).as("seed %d", seed).isEqualTo(model.containsKey(key));
        assertThat(buffer.value(key)).as("seed %d", seed).isEqualTo(model.get(key));
        byte[] value = random.nextInt(3) == 0 ? null : bytes(random, 1 << random.nextInt(10));
        buffer.put(key, value);
        if (model.put(key, value) != null && value == null && table.isWrittenOnce()) {
          model.remove(key);
        }
        if (random.nextInt(100) == 0) {
          assertThat(listed(visitor -> buffer.scan(key, null, visitor)))
              .as("seed %d", seed)
              .isEqualTo(listed(model.tailMap(key, true)::forEach));
        }
      }
      byte[] cut = bytes(random, 3);
      assertThat(listed(visitor -> buffer.scan(new byte[0], cut, visitor)))
          .as("seed %d", seed)
          .isEqualTo(listed(model.headMap(cut, false)::forEach));
      assertThat(listed(visitor -> buffer.scan(cut, null, visitor)))
          .as("seed %d", seed)
          .isEqualTo(listed(model.tailMap(cut, true)::forEach));
      buffer.clear();
    }
  }

  private static List<String> listed(Consumer<BiConsumer<byte[], byte[]>> scan) {
    List<String> rows = new ArrayList<>();
    scan.accept((key, value) -> rows.add(Arrays.toString(key) + Arrays.toString(value)));
    return rows;
  }

  private static byte[] bytes(Random random, int lengthBound) {
    byte[] bytes = new byte[random.nextInt(lengthBound)];
    for (int at = 0; at < bytes.length; at++) {
      bytes[at] = (byte) (random.nextInt(3) - 1);
    }
    return bytes;
  }
}
