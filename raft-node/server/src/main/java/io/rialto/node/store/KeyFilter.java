package io.rialto.node.store;

import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A Bloom filter over all keys of one table. Nearly every client id is new, and RocksDB finds that
 * out by asking a filter in each of a dozen files. This one takes a single memory access.
 *
 * <p>It is not stored, and only a store with many lookups of missing keys builds it. From then on,
 * each written key is added, and such lookups pay for scanning the keys that were there before, a
 * part at a time. It speaks only for the keys below {@link #scannedTo}, so it is never wrong that a
 * key is missing. When it is too full, it only says "maybe" more often.
 *
 * <p>So after a restart or a snapshot install, every 256 lookups of new ids pay for scanning 8,192
 * stored ones. A full filter is built again: larger, or without the ids that have expired. It
 * changes no result, because RocksDB decides each "maybe".
 *
 * <p>Only for the thread that brings the store's rows.
 */
final class KeyFilter {
  /** So many lookups of missing keys cost about as much as one part of the scan. */
  private static final int MISSES_A_PART = 256;

  /** The pause after a part that got nowhere, in which a compaction may clear the way. */
  private static final int MISSES_A_RETRY = 1 << 18;

  /** A key sets so many bits, all in one word. */
  private static final int BITS_A_KEY = 4;

  /** With so many keys to a word it is full, and about one of 25 missing keys passes. */
  private static final int KEYS_A_WORD = 8;

  private static final int WORDS_MIN = 1_024;

  /** A full filter is replaced by one that is so many times as large. */
  private static final int GROWTH = 8;

  private static final byte[] FIRST_KEY = {};

  /** The table's keys in the database. */
  interface StoredKeys {
    /** Visits a bounded part, and returns the key at which to go on; null at the table's end. */
    byte[] visitPart(byte[] from, Consumer<byte[]> visitor);
  }

  private final Table table;
  private final int wordsMax;
  private final StoredKeys stored;
  private final Runnable writeOut;

  /** Null until the first part is scanned. */
  private long[] words;

  /** Exclusive; null once the whole table has been scanned. */
  private byte[] scannedTo = FIRST_KEY;

  private long missesUntilPart = MISSES_A_PART;
  private long added;
  private long deleted;

  /**
   * Takes no memory until it needs a filter.
   *
   * @param writeOut puts all rows so far into the database
   */
  KeyFilter(Table table, long bytesMax, StoredKeys stored, Runnable writeOut) {
    this.table = table;
    this.wordsMax = Math.toIntExact(bytesMax / Long.BYTES);
    this.stored = stored;
    this.writeOut = writeOut;
  }

  /** The row's value, for which it asks the reader only if there may be one. */
  byte[] get(Table asked, byte[] key, StateReader newest) {
    if (asked != table) {
      return newest.get(asked, key);
    }
    boolean isScanned = KeyRange.isBefore(key, scannedTo);
    if (isScanned && !mayContain(key)) {
      return null;
    }
    byte[] value = newest.get(table, key);
    if (value == null && !isScanned && --missesUntilPart == 0) {
      scanPart();
    }
    return value;
  }

  /** To be told of all changes once the store has them, and before the next lookup. */
  void written(Changes changes) {
    if (words == null) {
      return;
    }
    changes.forEach(
        (changed, key, value) -> {
          if (changed == table && value != null) {
            add(key);
          } else if (changed == table && KeyRange.isBefore(key, scannedTo)) {
            deleted++;
          }
        });
    if (added < capacity()) {
      return;
    }
    if (deleted >= added / 2) {
      // The bits of deleted keys stay set.
      begin(words.length);
    } else if (words.length < wordsMax) {
      begin((long) GROWTH * words.length);
    }
  }

  private long capacity() {
    return (long) KEYS_A_WORD * words.length;
  }

  /** From here on, each key is either in the database already, or added when it is written. */
  private void begin(long wordCount) {
    scannedTo = FIRST_KEY;
    writeOut.run();
    words = new long[(int) Math.min(wordCount, wordsMax)];
    added = 0;
    deleted = 0;
  }

  private void scanPart() {
    missesUntilPart = MISSES_A_PART;
    if (words == null) {
      begin(WORDS_MIN);
    } else if (added >= 2 * capacity()) {
      // More keys would only make it useless for those that it has.
      return;
    }
    byte[] from = scannedTo;
    try {
      scannedTo = stored.visitPart(from, this::add);
      missesUntilPart = Arrays.equals(scannedTo, from) ? MISSES_A_RETRY : MISSES_A_PART;
    } catch (StoreException reported) {
      // No entry needs these rows, so their damage ends only the scan.
      missesUntilPart = Long.MAX_VALUE;
    }
  }

  private void add(byte[] key) {
    long hash = KeyHash.of(key);
    int word = wordOf(hash);
    long before = words[word];
    words[word] |= bitsOf(hash);
    added += words[word] == before ? 0 : 1;
  }

  private boolean mayContain(byte[] key) {
    long hash = KeyHash.of(key);
    return (~words[wordOf(hash)] & bitsOf(hash)) == 0;
  }

  private int wordOf(long hash) {
    return (int) (((hash >>> Integer.SIZE) * words.length) >>> Integer.SIZE);
  }

  /** A shift takes the lowest six bits of its distance. */
  private static long bitsOf(long hash) {
    long bits = 0;
    for (int bit = 0; bit < BITS_A_KEY; bit++) {
      bits |= 1L << (hash >>> (6 * bit));
    }
    return bits;
  }
}
