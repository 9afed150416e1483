package io.rialto.node.raft.safety;

import java.util.Arrays;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A file or directory as it was last fsynced, and as it was when its node crashed. */
final class Inode {
  private static final int SEGMENT_HEADER_BYTES = 8;

  /** A file this small lies within a sector and holds no log entry; it does not tear. */
  private static final int ATOMIC_BYTES = 16;

  final boolean isDirectory;
  boolean wasSynced;
  byte[] syncedBytes = {};
  byte[] bytes = {};
  SortedMap<String, Inode> syncedEntries = new TreeMap<>();
  SortedMap<String, Inode> entries = new TreeMap<>();

  Inode(boolean isDirectory) {
    this.isDirectory = isDirectory;
  }

  /** The durable entry of that name, or an empty inode. */
  Inode child(String name) {
    return syncedEntries.getOrDefault(name, new Inode(false));
  }

  void sync() {
    wasSynced = true;
    syncedBytes = bytes;
    syncedEntries = new TreeMap<>(entries);
  }

  /**
   * Drops unsynced changes in this tree, independently of each other, as POSIX allows.
   *
   * @param survival the probability that a change has reached the disk anyway
   */
  void cutPower(double survival, Random random) {
    if (isDirectory) {
      entries = survivingEntries(() -> random.nextDouble() < survival);
      entries.values().forEach(child -> child.cutPower(survival, random));
    } else {
      bytes = random.nextDouble() < survival ? torn(random) : syncedBytes;
    }
    sync();
  }

  /** A rename is atomic, also when it replaces a file. */
  private SortedMap<String, Inode> survivingEntries(BooleanSupplier survives) {
    SortedMap<String, Inode> left = new TreeMap<>(syncedEntries);
    left.entrySet()
        .removeIf(
            old ->
                !entries.containsKey(old.getKey())
                    && !entries.containsValue(old.getValue())
                    && survives.getAsBoolean());
    entries.forEach(
        (name, inode) -> {
          if (!inode.equals(syncedEntries.get(name)) && survives.getAsBoolean()) {
            left.values().remove(inode);
            left.put(name, inode);
          }
        });
    return left;
  }

  /** The beginning of the unsynced bytes, or only their end. */
  private byte[] torn(Random random) {
    byte[] before = Arrays.copyOf(syncedBytes, bytes.length);
    int first = Arrays.mismatch(before, bytes);
    if (first < 0 || bytes.length <= ATOMIC_BYTES) {
      return bytes;
    }
    int end = bytes.length;
    while (before[end - 1] == bytes[end - 1]) {
      end--;
    }
    int cut = random.nextInt(first, end + 1);
    if (first >= SEGMENT_HEADER_BYTES && random.nextInt(4) == 0) {
      System.arraycopy(bytes, cut, before, cut, end - cut);
    } else {
      System.arraycopy(bytes, first, before, first, cut - first);
    }
    return before;
  }
}
