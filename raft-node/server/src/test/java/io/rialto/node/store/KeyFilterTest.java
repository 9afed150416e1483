package io.rialto.node.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFilterTest {
  private static final byte[] VALUE = {1};

  private final Newest newest = new Newest();
  private NavigableSet<byte[]> stored;
  private int partKeys = 4_096;
  private int scans;
  private boolean isDamaged;

  @ParameterizedTest
  @ValueSource(longs = {1 << 12, 1 << 14, 1 << 20})
  void answersAsPlainLookupsDoInAnySize(long bytesMax) {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    Random random = new Random(seed);
    random.ints(20_000, 0, 40_000).forEach(number -> newest.rows.put(key(number), VALUE));
    KeyFilter filter = filter(bytesMax);
    for (int step = 0; step < 100_000; step++) {
      byte[] key = key(random.nextInt(40_000));
      assertThat(filter.get(Table.CLIENT_IDS, key, newest))
          .as("seed %d", seed)
          .isSameAs(newest.rows.get(key));
      write(filter, key(random.nextInt(40_000)), random.nextBoolean() ? VALUE : null);
    }
  }

  @Test
  void fewLookupsOfNewKeysReachTheRowsWhileTheTableGrows() {
    KeyFilter filter = filter(1 << 20);
    insert(filter, 0, 100_000, 100_000);
    assertThat(newest.lookups).isLessThan(10_000);
  }

  @Test
  void expiredKeysDoNotFillIt() {
    KeyFilter filter = filter(1 << 13);
    insert(filter, 0, 100_000, 1_000);
    assertThat(newest.lookups).isLessThan(10_000);
  }

  @Test
  void aStoreWithFewMissesScansNothing() {
    insert(filter(1 << 20), 0, 200, 200);
    assertThat(scans).isZero();
  }

  @Test
  void aScanThatMeetsDamageIsNotRepeatedAndHidesNoRow() {
    IntStream.range(0, 1_000).forEach(number -> newest.rows.put(key(number), VALUE));
    isDamaged = true;
    KeyFilter filter = filter(1 << 20);
    insert(filter, 1_000, 3_000, 3_000);
    assertThat(scans).isOne();
    assertThat(IntStream.range(0, 3_000))
        .allMatch(number -> filter.get(Table.CLIENT_IDS, key(number), newest) != null);
  }

  @Test
  void aScanThatGetsNowhereRests() {
    partKeys = 0;
    insert(filter(1 << 20), 0, 5_000, 5_000);
    assertThat(scans).isOne();
  }

  @Test
  void aTableThatIsFarTooLargeIsNotScannedToItsEnd() {
    IntStream.range(0, 50_000).forEach(number -> newest.rows.put(key(number), VALUE));
    insert(filter(1 << 12), 50_000, 60_000, 60_000);
    assertThat(scans).isBetween(2, 4);
  }

  private KeyFilter filter(long bytesMax) {
    return new KeyFilter(
        Table.CLIENT_IDS,
        bytesMax,
        this::visitPart,
        () -> stored = new TreeSet<>(newest.rows.navigableKeySet()));
  }

  /** Looks each key up, writes it, and deletes the one that came {@code kept} before it. */
  private void insert(KeyFilter filter, int from, int to, int kept) {
    for (int number = from; number < to; number++) {
      assertThat(filter.get(Table.CLIENT_IDS, key(number), newest)).isNull();
      write(filter, key(number), VALUE);
      if (number >= kept) {
        write(filter, key(number - kept), null);
      }
    }
  }

  private void write(KeyFilter filter, byte[] key, byte[] value) {
    newest.rows.compute(key, (same, before) -> value);
    filter.written(writer -> writer.write(Table.CLIENT_IDS, key, value));
  }

  private static byte[] key(int number) {
    return ("user" + number % 100 + "\0order-" + number).getBytes(US_ASCII);
  }

  private byte[] visitPart(byte[] from, Consumer<byte[]> visitor) {
    scans++;
    int left = partKeys;
    for (byte[] key : stored.tailSet(from)) {
      if (left-- == 0) {
        return partKeys == 0 ? from : key;
      }
      visitor.accept(key);
      if (isDamaged) {
        throw new StoreException("a block is damaged", null);
      }
    }
    return null;
  }

  private static final class Newest implements StateReader {
    final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    int lookups;

    @Override
    public byte[] get(Table table, byte[] key) {
      lookups++;
      return rows.get(key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
      throw new AssertionError("only the database is scanned");
    }
  }
}
