package io.rialto.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rialto.node.machine.chassis.RowChanges;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;

/**
 * Random rules that write, delete and scan while they scan, layered as a custom state machine's
 * are: a command's changes over an entry's, over the store. It uses only classes that 0.2.0 has.
 */
final class ScanScript {
  private static final int SEEDS = 4;
  private static final int ENTRIES = 60;
  private static final int KEYS = 600;

  private final Random random;
  private final CRC32 seen = new CRC32();
  private long visits;

  private ScanScript(long seed) {
    random = new Random(seed);
  }

  /** Prints the fixture; run it on the class path of 0.2.0, with an empty directory. */
  public static void main(String[] arguments) {
    run(Path.of(arguments[0])).forEach(System.out::println);
  }

  /** A line for each seed. */
  static List<String> run(Path directory) {
    List<String> lines = new ArrayList<>();
    try (StateStore store = StateStore.open(directory, StoreOptions.standard())) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        ScanScript script = new ScanScript(seed);
        script.applyEntries(store);
        lines.add("seed " + seed + ": " + script.visits + " rows, CRC " + script.seen.getValue());
        store.flush();
      }
    }
    return lines;
  }

  private void applyEntries(StateStore store) {
    Rows entry = new Rows(store.reader());
    Rows command = new Rows(entry);
    for (int index = 0; index < ENTRIES; index++) {
      for (int steps = random.nextInt(60); steps > 0; steps--) {
        step(command, 0);
        if (steps == 1 || random.nextInt(6) == 0) {
          command.take().forEach(row -> write(entry, row.key(), row.value()));
        }
      }
      store.write(new RowChanges(entry.take()));
      try (StoreView view = random.nextBoolean() ? store.view() : store.briefView()) {
        view.scan(Table.PLUGGED, key(0), null, this::see);
      }
    }
  }

  private void step(Rows rows, int depth) {
    int first = random.nextInt(KEYS);
    int choice = random.nextInt(depth < 2 ? 8 : 4);
    if (choice < 4) {
      int count = random.nextBoolean() ? 1 : random.nextInt(80);
      for (int number = first; number < first + count; number++) {
        write(rows, key(number), choice < 2 ? null : key(random.nextInt(KEYS)));
      }
      return;
    }
    rows.scan(
        Table.PLUGGED,
        key(first / 100 * 100),
        random.nextBoolean() ? null : key(first + random.nextInt(200)),
        (key, value) -> {
          if (choice == 4) {
            rows.delete(Table.PLUGGED, key.clone());
          } else if (random.nextInt(20) == 0) {
            step(rows, depth + 1);
          }
          return see(key, value) && random.nextInt(40) > 0;
        });
  }

  private static void write(Rows rows, byte[] key, byte[] value) {
    if (value == null) {
      rows.delete(Table.PLUGGED, key);
    } else {
      rows.put(Table.PLUGGED, key, value);
    }
  }

  private boolean see(byte[] key, byte[] value) {
    visits++;
    seen.update(key);
    seen.update(value);
    return true;
  }

  /** An odd number's key directly follows that of the number before. */
  private static byte[] key(int number) {
    return ((1_000 + number / 2) + "\0".repeat(number % 2)).getBytes(UTF_8);
  }
}
