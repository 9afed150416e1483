package io.rialto.node.machine.chassis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What an entry has changed, by what it did. */
class RowsTest {
  private static final byte[] KEY = {1};
  private static final byte[] VALUE = {2};

  private final InMemoryState state = new InMemoryState();
  private final Rows rows = new Rows(state);

  @Test
  void whatComesAndGoesInAnEntryIsNoChangeWhereKeysDoNotComeAgain() {
    for (Table table : List.of(Table.PENDING, Table.TRIGGERS, Table.REPLIES)) {
      rows.put(table, KEY, VALUE);
      rows.delete(table, KEY);
      assertThat(rows.get(table, KEY)).isNull();
    }
    assertThat(rows.take()).isEmpty();

    rows.put(Table.STANDING, KEY, VALUE);
    rows.delete(Table.STANDING, KEY);
    assertThat(rows.take()).as("may be stored").hasSize(1);
  }

  @Test
  void aKeyThatComesAgainHaltsTheMachineWhereItMustNot() {
    rows.put(Table.REPLIES, KEY, VALUE);
    assertThatThrownBy(() -> rows.put(Table.REPLIES, KEY, VALUE))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("a second row of REPLIES");
  }

  @Test
  void whatEarlierEntriesStoredIsDeletedHoweverOften() {
    rows.put(Table.PENDING, KEY, VALUE);
    state.write(new RowChanges(rows.take()));
    rows.delete(Table.PENDING, KEY);
    rows.delete(Table.PENDING, KEY);
    state.write(new RowChanges(rows.take()));
    assertThat(state.count(Table.PENDING)).isZero();
  }

  @Test
  void aScanShowsWhatAMapWouldHoldAndStopsWhereItIsTold() {
    Random random = new Random(31);
    TreeMap<Integer, Integer> map = new TreeMap<>();
    for (int round = 0; round < 2_000; round++) {
      int key = random.nextInt(20);
      if (random.nextBoolean()) {
        rows.put(Table.PLUGGED, new byte[] {(byte) key}, new byte[] {(byte) (round % 100)});
        map.put(key, round % 100);
      } else {
        rows.delete(Table.PLUGGED, new byte[] {(byte) key});
        map.remove(key);
      }
      int wanted = random.nextInt(1, 15);
      List<Map.Entry<Integer, Integer>> seen = new ArrayList<>();
      rows.scan(
          Table.PLUGGED,
          new byte[] {2},
          new byte[] {18},
          (at, value) -> seen.add(Map.entry((int) at[0], (int) value[0])) && seen.size() < wanted);
      assertThat(seen).isEqualTo(map.subMap(2, 18).entrySet().stream().limit(wanted).toList());
      if (random.nextInt(8) == 0) {
        state.write(new RowChanges(rows.take()));
      }
    }
  }
}
