package io.rialto.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Plain rows, for a model. Unlike those of a node or of {@link MachineInMemory}, they have no
 * limits and keep what a rejected command has written. One thread.
 */
public final class RowsInMemory implements RowWriter {
  private final NavigableMap<ByteString, ByteString> rows =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());

  @Override
  public <T> Optional<T> get(String key, Parser<T> parser) {
    return Optional.ofNullable(rows.get(ByteString.copyFromUtf8(key)))
        .map(row -> Messages.parse(parser, row));
  }

  @Override
  public <T> void scan(String prefix, Parser<T> parser, BiPredicate<String, T> visitor) {
    for (Map.Entry<ByteString, ByteString> row :
        rows.tailMap(ByteString.copyFromUtf8(prefix)).entrySet()) {
      String key = row.getKey().toStringUtf8();
      if (!key.startsWith(prefix) || !visitor.test(key, Messages.parse(parser, row.getValue()))) {
        return;
      }
    }
  }

  @Override
  public void put(String key, Message row) {
    rows.put(ByteString.copyFromUtf8(key), row.toByteString());
  }

  @Override
  public void delete(String key) {
    rows.remove(ByteString.copyFromUtf8(key));
  }
}
