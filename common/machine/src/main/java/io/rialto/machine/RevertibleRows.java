package io.rialto.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.rialto.machine.plugin.RuleGuard;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The rows of a {@link MachineInMemory}: they have a node's limits, and changes can be rolled back.
 * One thread.
 */
final class RevertibleRows implements RowWriter {
  private final boolean isLevel2;

  /** What each key that has changed since the last commit had then; null for no row. */
  private final Map<ByteString, ByteString> before = new HashMap<>();

  private NavigableMap<ByteString, ByteString> rows =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());

  /** A scan shows the rows as they were when it began, so a change during one goes to a copy. */
  private boolean isScanned;

  RevertibleRows(Service service) {
    isLevel2 = service instanceof ServiceV2;
  }

  RevertibleRows copyFor(Service service) {
    RevertibleRows copy = new RevertibleRows(service);
    copy.rows.putAll(rows);
    return copy;
  }

  @Override
  public <T> Optional<T> get(String key, Parser<T> parser) {
    return Optional.ofNullable(rows.get(ByteString.copyFromUtf8(key)))
        .map(row -> Messages.parse(parser, row));
  }

  @Override
  public <T> void scan(String prefix, Parser<T> parser, BiPredicate<String, T> visitor) {
    visit(prefix, prefix, parser, visitor);
  }

  @Override
  public <T> void scanFrom(
      String prefix, String from, Parser<T> parser, BiPredicate<String, T> visitor) {
    RuleGuard.scanStart(isLevel2, prefix, from)
        .ifPresent(first -> visit(prefix, first, parser, visitor));
  }

  private <T> void visit(
      String prefix, String first, Parser<T> parser, BiPredicate<String, T> visitor) {
    ByteString wanted = ByteString.copyFromUtf8(prefix);
    boolean wasScanned = isScanned;
    isScanned = true;
    try {
      for (Map.Entry<ByteString, ByteString> row :
          rows.tailMap(ByteString.copyFromUtf8(first)).entrySet()) {
        if (!row.getKey().startsWith(wanted)
            || !visitor.test(row.getKey().toStringUtf8(), Messages.parse(parser, row.getValue()))) {
          return;
        }
      }
    } finally {
      isScanned = wasScanned;
    }
  }

  @Override
  public void put(String key, Message row) {
    RuleGuard.checkPut(isLevel2, key, row);
    change(ByteString.copyFromUtf8(key), row.toByteString());
  }

  @Override
  public void delete(String key) {
    change(ByteString.copyFromUtf8(key), null);
  }

  private void change(ByteString key, ByteString row) {
    if (isScanned) {
      rows = new TreeMap<>(rows);
      isScanned = false;
    }
    if (!before.containsKey(key)) {
      before.put(key, rows.get(key));
    }
    rows.compute(key, (same, old) -> row);
  }

  long changedBytes() {
    return before.keySet().stream()
        .mapToLong(key -> (long) key.size() + rows.getOrDefault(key, ByteString.EMPTY).size())
        .sum();
  }

  /** Returns whether anything had changed. */
  boolean commit() {
    boolean hasChanged = !before.isEmpty();
    before.clear();
    return hasChanged;
  }

  void rollBack() {
    before.forEach((key, row) -> rows.compute(key, (same, changed) -> row));
    before.clear();
  }
}
