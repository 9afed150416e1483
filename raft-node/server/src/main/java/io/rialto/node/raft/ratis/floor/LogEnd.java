package io.rialto.node.raft.ratis.floor;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/**
 * Records outside the log how far it has been fsynced, so that a missing tail is noticed. The
 * record never exceeds the truth. It is written before every acknowledgement, and so is exact after
 * a kill. To spare each entry a second fsync, it is fsynced only once a second and for a segment's
 * first entry, and may lag that much after a power cut. Thread-safe.
 *
 * <p>The file is in Ratis' {@code tmp} directory, which earlier builds empty at startup. After a
 * rollback it is therefore absent, rather than wrong.
 *
 * <p>It holds the last fsynced index (8 bytes, big-endian), whether {@code raft-meta.conf} exists
 * (1 byte), and a CRC-32C (4 bytes).
 */
public final class LogEnd implements Closeable {
  /** Read from a damaged record: the log may have ended anywhere. */
  public static final long UNKNOWN = Long.MAX_VALUE;

  private static final int BYTES = Long.BYTES + 1 + Integer.BYTES;
  private static final long SYNC_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Path file;
  private final BooleanSupplier hasConfiguration;
  private FileChannel channel;
  private long syncDueNanos;
  private volatile long index;

  /** The record also says whether a configuration is stored, so that its loss is noticed too. */
  public LogEnd(Path group, BooleanSupplier hasConfiguration) {
    this.hasConfiguration = hasConfiguration;
    file = DataFile.LOG_END.inGroup(group);
  }

  /** What the previous run recorded; empty if it kept no record. */
  public OptionalLong read() throws IOException {
    if (!Files.exists(file)) {
      return OptionalLong.empty();
    }
    ByteBuffer stored = ByteBuffer.wrap(Files.readAllBytes(file));
    boolean isIntact =
        stored.remaining() == BYTES
            && stored.equals(encode(stored.getLong(0), stored.get(Long.BYTES) == 1));
    return OptionalLong.of(isIntact ? stored.getLong(0) : UNKNOWN);
  }

  public boolean hadConfiguration() throws IOException {
    return read().orElse(UNKNOWN) != UNKNOWN && Files.readAllBytes(file)[Long.BYTES] == 1;
  }

  public synchronized void open(long lastIndex) throws IOException {
    DurableFiles.createDirectories(file.getParent());
    DurableFiles.write(file, out -> out.write(encode(lastIndex).array()));
    channel = FileChannel.open(file, StandardOpenOption.WRITE);
    index = lastIndex;
    syncNextWrite();
  }

  /** Every write replaces the whole record, so only a deleted file needs repair. */
  public synchronized void keep() throws IOException {
    if (Files.notExists(file) && channel.isOpen()) {
      FileChannel unlinked = channel;
      open(index);
      unlinked.close();
    }
  }

  public long index() {
    return index;
  }

  /** In place: the record lies within one sector, so a power cut cannot tear it. */
  public synchronized void write(long lastIndex) throws IOException {
    ByteBuffer record = encode(lastIndex);
    while (record.hasRemaining()) {
      channel.write(record, record.position());
    }
    if (lastIndex < index || System.nanoTime() - syncDueNanos >= 0) {
      channel.force(false);
      syncDueNanos = System.nanoTime() + SYNC_INTERVAL_NANOS;
    }
    index = lastIndex;
  }

  public synchronized void syncNextWrite() {
    syncDueNanos = System.nanoTime();
  }

  private ByteBuffer encode(long lastIndex) {
    return encode(lastIndex, hasConfiguration.getAsBoolean());
  }

  private static ByteBuffer encode(long lastIndex, boolean hasConfiguration) {
    ByteBuffer record =
        ByteBuffer.allocate(BYTES).putLong(lastIndex).put((byte) (hasConfiguration ? 1 : 0));
    CRC32C checksum = new CRC32C();
    checksum.update(record.array(), 0, record.position());
    return record.putInt((int) checksum.getValue()).flip();
  }

  @Override
  public synchronized void close() throws IOException {
    try (FileChannel open = channel) {
      if (open != null && open.isOpen()) {
        open.force(false);
      }
    }
  }
}
