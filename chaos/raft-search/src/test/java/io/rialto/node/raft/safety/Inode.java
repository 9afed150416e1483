package io.rialto.node.raft.safety;

import io.rialto.node.raft.ratis.SegmentScan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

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

  private Inode syncedParent;
  private List<LogEntryProto> syncedLog;
  private int rottenOffset = -1;
  private byte rottenValue;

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
    syncedLog = null;
    syncedEntries = new TreeMap<>(entries);
    syncedEntries.values().stream().filter(child -> child.isDirectory).forEach(this::adopt);
  }

  /** A directory that has moved here durably is not also in its old place. */
  private void adopt(Inode child) {
    if (child.syncedParent != null && !equals(child.syncedParent)) {
      child.syncedParent.syncedEntries.values().remove(child);
      child.syncedParent.entries.values().remove(child);
    }
    child.syncedParent = this;
  }

  /** The durable entries of a log segment. */
  List<LogEntryProto> syncedLog(long firstIndex) throws IOException {
    if (syncedLog == null) {
      syncedLog = new ArrayList<>();
      SegmentScan.read(syncedBytes, firstIndex, (entry, begin, end) -> syncedLog.add(entry));
    }
    return syncedLog;
  }

  /** Flips a bit for the node only. The model keeps what was written, to judge the node by that. */
  void rot(int offset) {
    rottenOffset = offset;
    rottenValue = (byte) (bytes[offset] ^ 1);
  }

  /** Takes over the contents of the real file. */
  void load(byte[] stored) {
    if (rottenOffset >= 0
        && (rottenOffset >= stored.length || stored[rottenOffset] != rottenValue)) {
      rottenOffset = -1;
    }
    bytes = flipped(stored);
  }

  /** The contents for the real file. */
  byte[] stored() {
    return flipped(bytes);
  }

  private byte[] flipped(byte[] contents) {
    if (rottenOffset < 0 || rottenOffset >= contents.length) {
      return contents;
    }
    byte[] copy = contents.clone();
    copy[rottenOffset] ^= 1;
    return copy;
  }

  /**
   * Drops unsynced changes in this tree, independently of each other, as POSIX allows.
   *
   * @param survival the probability that a change has reached the disk anyway
   */
  void cutPower(double survival, Random random) {
    if (isDirectory) {
      entries = survivingEntries(() -> random.nextDouble() < survival);
      List.copyOf(entries.values()).forEach(child -> child.cutPower(survival, random));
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
