package io.rialto.node.raft.ratis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * One file of the Raft log, read as the engine would: a header, then entries, each a length
 * (varint), the entry, and the CRC-32C of both; behind the last one only zeros, which the engine
 * allocates in advance. A file is a few megabytes and is read as a whole.
 */
public final class SegmentScan {
  static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final int CHECKSUM_BYTES = 4;
  private static final int LENGTH_BYTES_MAX = 5;
  // Each entry has a term, and it is the first field.
  private static final byte TERM_TAG = 0x08;

  private final byte[] bytes;
  private final EntryVisitor visitor;
  private int end;
  private long lastIndex;
  private LogEntryProto lastEntry;
  private LogEntryProto lastOfMachine;
  private String fault;

  private SegmentScan(byte[] bytes, long startIndex, EntryVisitor visitor) {
    this.bytes = bytes;
    this.lastIndex = startIndex - 1;
    this.visitor = visitor;
  }

  /** Is handed each whole entry, in order, with the bytes of the file that it takes. */
  @FunctionalInterface
  public interface EntryVisitor {
    /**
     * Takes one entry.
     *
     * @param begin the first byte of the entry's frame
     * @param end the first byte behind it
     */
    void visit(LogEntryProto entry, int begin, int end) throws IOException;
  }

  /** One whole entry with a right checksum; {@code end} is the first byte behind it. */
  private record Frame(LogEntryProto entry, int end) {}

  /**
   * @param startIndex of the first entry, by the file's name
   */
  static SegmentScan read(Path file, long startIndex) throws IOException {
    return read(Files.readAllBytes(file), startIndex, (entry, begin, end) -> {});
  }

  /**
   * Scans the entries of a segment.
   *
   * @param bytes of a whole file, or of one that somebody is still writing
   */
  public static SegmentScan read(byte[] bytes, long startIndex, EntryVisitor visitor)
      throws IOException {
    SegmentScan scan = new SegmentScan(bytes, startIndex, visitor);
    if (scan.readHeader()) {
      scan.readEntries();
    }
    return scan;
  }

  private boolean readHeader() {
    while (end < HEADER.length && end < bytes.length && bytes[end] == HEADER[end]) {
      end++;
    }
    if (end == HEADER.length) {
      return true;
    }
    if (!zerosFrom(end)) {
      fault = "the file's header is wrong";
    }
    return false;
  }

  private void readEntries() throws IOException {
    while (!zerosFrom(end)) {
      Frame frame = frameAt(end);
      if (frame == null) {
        fault = "no whole entry with a right checksum";
        return;
      }
      LogEntryProto entry = frame.entry();
      if (entry == null || entry.getIndex() != lastIndex + 1) {
        String found = entry == null ? "no entry" : "entry " + entry.getIndex();
        fault = found + " where entry " + (lastIndex + 1) + " should be";
        return;
      }
      lastIndex = entry.getIndex();
      lastEntry = entry;
      lastOfMachine = entry.hasStateMachineLogEntry() ? entry : lastOfMachine;
      visitor.visit(entry, end, frame.end());
      end = frame.end();
    }
  }

  private boolean zerosFrom(int offset) {
    for (int i = offset; i < bytes.length; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  /** The entry that starts at the offset, or null if none does. */
  private Frame frameAt(int offset) {
    long length = 0;
    int at = offset;
    boolean more = true;
    while (more) {
      if (at == bytes.length || at - offset == LENGTH_BYTES_MAX) {
        return null;
      }
      length |= (bytes[at] & 0x7FL) << (7 * (at - offset));
      more = bytes[at] < 0;
      at++;
    }
    long frameEnd = at + length + CHECKSUM_BYTES;
    if (length == 0 || frameEnd > bytes.length || bytes[at] != TERM_TAG) {
      return null;
    }
    int checksumAt = (int) frameEnd - CHECKSUM_BYTES;
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, offset, checksumAt - offset);
    if ((int) checksum.getValue() != checksumAt(checksumAt)) {
      return null;
    }
    return new Frame(entryAt(at, (int) length), (int) frameEnd);
  }

  private int checksumAt(int offset) {
    return java.nio.ByteBuffer.wrap(bytes).getInt(offset);
  }

  /** Null if what has a right checksum is no entry. */
  private LogEntryProto entryAt(int offset, int length) {
    try {
      return LogEntryProto.parser().parseFrom(bytes, offset, length);
    } catch (InvalidProtocolBufferException e) {
      return null;
    }
  }

  /** Whether any whole entry starts behind the place where reading ended. */
  boolean entriesBehind() {
    for (int offset = end + 1; offset < bytes.length; offset++) {
      if (bytes[offset] != 0 && frameAt(offset) != null) {
        return true;
      }
    }
    return false;
  }

  boolean headerIsWhole() {
    return end >= HEADER.length;
  }

  /** Index of the last whole entry; the one before the file's first if there is none. */
  public long lastIndex() {
    return lastIndex;
  }

  /** The last whole entry; null if there is none. */
  LogEntryProto lastEntry() {
    return lastEntry;
  }

  /**
   * The last whole entry that is the trading machine's, not the engine's; null if there is none.
   */
  LogEntryProto lastOfMachine() {
    return lastOfMachine;
  }

  /** The first byte behind the last whole entry. */
  public long end() {
    return end;
  }

  /** Bytes behind the last whole entry, the zeros among them. */
  long bytesBehind() {
    return bytes.length - end;
  }

  /** What is wrong at {@link #end}, or null if only zeros follow there. */
  public String fault() {
    return fault;
  }
}
