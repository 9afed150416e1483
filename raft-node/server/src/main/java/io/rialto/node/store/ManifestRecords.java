package io.rialto.node.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Guards every opening of a database. RocksDB 11.8 loops forever if one flipped bit gives a record
 * of the manifest the type of a recycled log's record, because it acts on the type before it checks
 * the checksum. All other damage, and a torn last record, are left to RocksDB.
 */
final class ManifestRecords {
  private static final int BLOCK_BYTES = 32 << 10;

  /** A checksum (4 bytes), the length (2) and the type (1). No header spans two blocks. */
  private static final int HEADER_BYTES = 7;

  /** A manifest has only padding (0), whole records (1) and their fragments (2 to 4). */
  private static final int TYPE_MAX = 4;

  private ManifestRecords() {}

  /** Throws {@link StoreException} if the manifest has a record of an impossible type. */
  static void requireKnownTypes(Path database) {
    try {
      Path current = database.resolve("CURRENT");
      String name =
          Files.exists(current) ? Files.readString(current, StandardCharsets.ISO_8859_1) : "";
      if (name.matches("MANIFEST-\\d+\n") && Files.exists(database.resolve(name.strip()))) {
        scan(database.resolve(name.strip()));
      }
    } catch (IOException e) {
      throw new StoreException("cannot read the manifest in " + database, e);
    }
  }

  private static void scan(Path manifest) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    try (InputStream in = Files.newInputStream(manifest)) {
      for (int size; (size = in.readNBytes(block.array(), 0, BLOCK_BYTES)) > 0; ) {
        for (int at = 0; at + HEADER_BYTES <= size; at += HEADER_BYTES + block.getChar(at + 4)) {
          if (Byte.toUnsignedInt(block.get(at + 6)) > TYPE_MAX) {
            throw new DamagedFileException(manifest, null);
          }
        }
      }
    }
  }
}
