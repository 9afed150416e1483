package io.rialto.node.directory;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The cluster incarnation to which a node's data belongs.
 *
 * <p>The file {@code incarnation} holds the id and the log index (8 bytes each), and a CRC-32C.
 *
 * @param id 0 if it is not known
 * @param logIndex states up to this entry do not count, since they may be from before a restore
 */
public record Incarnation(long id, long logIndex) {
  public static final Incarnation UNKNOWN = new Incarnation(0, 0);

  private static final int BYTES = 2 * Long.BYTES + Integer.BYTES;

  /** One that a restore or recovery has drawn. No state overrules it. */
  public static Incarnation restored(long id) {
    return new Incarnation(id, Long.MAX_VALUE);
  }

  /**
   * What a data directory says outside its state and log. A damaged file counts as missing, because
   * those two can replace it.
   *
   * @param group Ratis' directory within the data directory
   */
  public static Optional<Incarnation> recorded(Optional<Identity> identity, Path group)
      throws IOException {
    long restored = identity.map(Identity::life).orElse(0L);
    if (restored != 0) {
      return Optional.of(restored(restored));
    }
    Path file = DataFile.INCARNATION.inGroup(group);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    byte[] stored = Files.readAllBytes(file);
    ByteBuffer numbers = ByteBuffer.wrap(Arrays.copyOf(stored, BYTES));
    return Optional.of(new Incarnation(numbers.getLong(), numbers.getLong()))
        .filter(read -> Arrays.equals(stored, read.encoded()));
  }

  public void write(Path group) throws IOException {
    DurableFiles.write(DataFile.INCARNATION.inGroup(group), out -> out.write(encoded()));
  }

  private byte[] encoded() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(id).putLong(logIndex);
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.array(), 0, bytes.position());
    return bytes.putInt((int) checksum.getValue()).array();
  }
}
