package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.rialto.machine.Messages;
import io.rialto.machine.RowWriter;
import io.rialto.machine.plugin.RuleGuard;
import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.store.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * A service's own rows, for one call of it: its changes lie over the state until they are taken.
 * One thread.
 */
public final class PluggedRows implements RowWriter {

  /** No UTF-8 holds it, so it sorts behind all keys that begin with what stands before. */
  private static final int BEHIND = 0xFF;

  /** Summing the changes visits them all, so it is done only after so many written bytes. */
  private static final int CHECK_BYTES = RuleLimits.ENTRY_ROW_BYTES_MAX / 8;

  private final Rows rows;
  private final boolean isLevel2;
  private RuntimeException storeFailure;
  private long accesses;
  private boolean isLimited;
  private long uncheckedBytes;

  public PluggedRows(StateReader state) {
    this(state, false);
  }

  PluggedRows(StateReader state, boolean isLevel2) {
    this.isLevel2 = isLevel2;
    this.rows = new Rows(state);
  }

  /** A row as it is stored. */
  public Optional<ByteString> bytes(String key) {
    byte[] stored = key.getBytes(StandardCharsets.UTF_8);
    try {
      byte[] value = rows.get(Table.PLUGGED, stored);
      count(value == null ? 0 : value.length);
      return Optional.ofNullable(value).map(ByteString::copyFrom);
    } catch (StoreException e) {
      throw remembered(e);
    }
  }

  /** Visits rows as they are stored, until the visitor returns false. */
  public void scanBytes(String prefix, BiPredicate<String, ByteString> visitor) {
    scanBytes(prefix, prefix, visitor);
  }

  private void scanBytes(String prefix, String first, BiPredicate<String, ByteString> visitor) {
    count(0);
    try {
      rows.scan(
          Table.PLUGGED,
          new RowEncoder().rawText(first).toBytes(),
          new RowEncoder().rawText(prefix).byte1(BEHIND).toBytes(),
          (key, value) -> {
            count(value.length);
            return visitor.test(
                new String(key, StandardCharsets.UTF_8), ByteString.copyFrom(value));
          });
    } catch (StoreException e) {
      throw remembered(e);
    }
  }

  @Override
  public <T> Optional<T> get(String key, Parser<T> parser) {
    return bytes(key).map(row -> Messages.parse(parser, row));
  }

  @Override
  public <T> void scan(String prefix, Parser<T> parser, BiPredicate<String, T> visitor) {
    scanBytes(prefix, (key, row) -> visitor.test(key, Messages.parse(parser, row)));
  }

  @Override
  public <T> void scanFrom(
      String prefix, String from, Parser<T> parser, BiPredicate<String, T> visitor) {
    RuleGuard.scanStart(isLevel2, prefix, from)
        .ifPresent(
            first ->
                scanBytes(
                    prefix, first, (key, row) -> visitor.test(key, Messages.parse(parser, row))));
  }

  @Override
  public void put(String key, Message row) {
    RuleGuard.checkPut(isLevel2, key, row);
    byte[] stored = key.getBytes(StandardCharsets.UTF_8);
    beforeWrite(stored.length + row.getSerializedSize());
    rows.put(Table.PLUGGED, stored, row.toByteArray());
  }

  @Override
  public void delete(String key) {
    if (key.length() <= RuleLimits.KEY_LENGTH_MAX) {
      byte[] stored = key.getBytes(StandardCharsets.UTF_8);
      beforeWrite(stored.length);
      rows.delete(Table.PLUGGED, stored);
    }
  }

  /** Until the changes are taken, a write throws once they are over one command's limit. */
  void limitChanges() {
    isLimited = true;
    uncheckedBytes = 0;
  }

  private void beforeWrite(int bytes) {
    count(bytes);
    if (isLimited && uncheckedBytes >= CHECK_BYTES) {
      RuleGuard.checkChanged(rows.changedBytes(Table.PLUGGED));
      uncheckedBytes = 0;
    }
    uncheckedBytes += bytes;
  }

  private void count(int bytes) {
    accesses += 1 + bytes / RuleLimits.ROW_ACCESS_BYTES;
  }

  /** All reads and writes so far, as the service has made them: no cache changes the number. */
  long accesses() {
    return accesses;
  }

  private StoreException remembered(StoreException failure) {
    storeFailure = failure;
    return failure;
  }

  /** Throws what the store has thrown: that has happened on this node alone. */
  void requireSound() {
    if (storeFailure != null) {
      throw storeFailure;
    }
  }

  /** What was changed, by key. */
  List<Rows.Row> take() {
    requireSound();
    isLimited = false;
    return rows.take();
  }
}
