package io.rialto.node.raft.ratis;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Consecutive entries, as a file of the Raft log of their own.
 *
 * @param start the index of the first entry
 * @param end the index of the last entry
 * @param bytes the whole file
 */
public record LogPiece(long start, long end, ByteString bytes) {

  /** As the engine names such a file. */
  public String name() {
    return LogSegment.name(start, end);
  }

  /**
   * Cuts a piece out of a file of the log, which somebody may still be writing.
   *
   * @param bytes of the file
   * @param first the first entry wanted; the file must begin with it or earlier
   * @param last the last entry wanted
   * @return null if the file does not hold the first one
   */
  public static LogPiece cut(byte[] bytes, long fileStart, long first, long last)
      throws IOException {
    int[] range = new int[2];
    long[] end = {-1};
    SegmentScan.read(
        bytes,
        fileStart,
        (entry, begin, behind) -> {
          if (entry.getIndex() == first) {
            range[0] = begin;
          }
          if (entry.getIndex() >= first && entry.getIndex() <= last) {
            range[1] = behind;
            end[0] = entry.getIndex();
          }
        });
    if (end[0] < first) {
      return null;
    }
    int length = range[1] - range[0];
    ByteBuffer piece = ByteBuffer.allocate(SegmentScan.HEADER.length + length);
    piece.put(SegmentScan.HEADER).put(bytes, range[0], length);
    return new LogPiece(first, end[0], UnsafeByteOperations.unsafeWrap(piece.array()));
  }
}
