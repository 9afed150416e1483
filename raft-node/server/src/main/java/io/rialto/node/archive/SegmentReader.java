package io.rialto.node.archive;

import com.github.luben.zstd.ZstdIOException;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.Table;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a segment's objects, as {@link SegmentWriter} wrote them and {@link Compression} compressed
 * them.
 */
final class SegmentReader {
  private static final int BUFFER_BYTES = 64 << 10;

  @FunctionalInterface
  interface RowVisitor {
    /** Returns false to stop. */
    boolean visit(long index, byte[] row);
  }

  private SegmentReader() {}

  /** Whether a file decompresses to content with this SHA-256. Nothing else may parse it before. */
  static boolean isIntact(Path file, String sha256) throws IOException {
    try (InputStream compressed = Files.newInputStream(file);
        HashingInputStream in =
            new HashingInputStream(Hashing.sha256(), Compression.decompressing(compressed))) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.hash().toString().equals(sha256);
    } catch (ZstdIOException damaged) {
      return false;
    }
  }

  /** Visits one table's rows in log order; false if the visitor has stopped. */
  static boolean rows(InputStream compressed, Table table, RowVisitor visitor) throws IOException {
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(Compression.decompressing(compressed), BUFFER_BYTES))) {
      in.skipNBytes(SegmentWriter.EVENTS_HEADER.length);
      for (int id = in.read(); id >= 0; id = in.read()) {
        long index = in.readLong();
        byte[] row = in.readNBytes(in.readInt());
        if (id == table.id() && !visitor.visit(index, row)) {
          return false;
        }
      }
      return true;
    }
  }

  /** The log indexes of a user's entries, ascending. */
  static List<Long> entriesOf(InputStream compressed, String user) throws IOException {
    RowDecoder index;
    try (InputStream in = Compression.decompressing(compressed)) {
      index = new RowDecoder(in.readAllBytes(), SegmentWriter.USERS_HEADER.length);
    }
    List<Long> entries = new ArrayList<>();
    while (!index.isAtEnd()) {
      if (index.text().equals(user)) {
        RowDecoder gaps = new RowDecoder(index.block());
        for (long latest = 0; !gaps.isAtEnd(); entries.add(latest)) {
          latest += gaps.number();
        }
        break;
      }
      index.skipBlock();
    }
    return entries;
  }
}
