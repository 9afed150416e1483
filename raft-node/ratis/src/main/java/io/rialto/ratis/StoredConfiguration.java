package io.rialto.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * The file {@code raft-meta.conf}: the newest configuration entry that is known to be committed. It
 * outlives the log, and after a snapshot install it can be ahead of the log. Thread-safe.
 *
 * <p>An unpatched leader sends a configuration that may be uncommitted, and omits its term. Such an
 * entry is stored for want of a better one, and the next applied entry replaces it.
 */
public final class StoredConfiguration {
  public static final String FILE = "raft-meta.conf";

  /**
   * The file begins with a checksum of the rest, as fixed32 field 1000, which unpatched Ratis
   * ignores.
   */
  private static final short CHECKSUM_TAG = (short) 0xC53E;

  private static final int HEADER_BYTES = Short.BYTES + Integer.BYTES;

  private KnownFile file;
  private long installedIndex = -1;
  private volatile LogEntryProto entry;

  /** Reads the file in the log's directory, if there is one. */
  public synchronized void load(Path directory) throws IOException {
    file = new KnownFile(directory.resolve(FILE));
    // Unpatched Ratis leaves an empty file when the disk is full.
    if (Files.exists(file.path()) && Files.size(file.path()) > 0) {
      entry = parse(Files.readAllBytes(file.path()));
    }
  }

  /** Reads the file's bytes, with or without a checksum. */
  public static LogEntryProto parse(byte[] stored) throws InvalidProtocolBufferException {
    if (stored.length < HEADER_BYTES || ByteBuffer.wrap(stored).getShort() != CHECKSUM_TAG) {
      LogEntryProto unchecked = LogEntryProto.parseFrom(stored);
      if (!unchecked.getUnknownFields().asMap().isEmpty()) {
        throw new InvalidProtocolBufferException("the checksum's tag is wrong");
      }
      return unchecked;
    }
    byte[] body = Arrays.copyOfRange(stored, HEADER_BYTES, stored.length);
    if (!Arrays.equals(stored, withChecksum(body))) {
      throw new InvalidProtocolBufferException("checksum mismatch");
    }
    return LogEntryProto.parseFrom(body);
  }

  /** What {@link #parse} reads, for the bytes of an entry. */
  public static byte[] withChecksum(byte[] body) {
    CRC32C checksum = new CRC32C();
    checksum.update(body);
    return ByteBuffer.allocate(HEADER_BYTES + body.length)
        .putShort(CHECKSUM_TAG)
        .putInt((int) checksum.getValue())
        .put(body)
        .array();
  }

  public synchronized KnownFile file() {
    return file;
  }

  public Optional<LogEntryProto> entry() {
    return Optional.ofNullable(entry);
  }

  /** The entry, unless an unpatched leader sent it. */
  public Optional<LogEntryProto> committed() {
    return entry().filter(stored -> stored.getTerm() > 0);
  }

  /**
   * The apply thread can lag behind a snapshot install, and replays old entries after a restart.
   */
  public synchronized void applied(LogEntryProto configuration) throws IOException {
    if (configuration.getIndex() > installedIndex && isNewer(configuration)) {
      store(configuration);
    }
  }

  /** Stores the configuration that came with a snapshot. */
  public synchronized void received(LogEntryProto configuration, long snapshotIndex)
      throws IOException {
    installedIndex = snapshotIndex;
    if (configuration.getTerm() == 0 || isNewer(configuration)) {
      store(configuration);
    }
  }

  private boolean isNewer(LogEntryProto configuration) {
    return entry == null
        || TermIndex.valueOf(configuration).compareTo(TermIndex.valueOf(entry)) > 0;
  }

  private void store(LogEntryProto configuration) throws IOException {
    file.write(withChecksum(configuration.toByteArray()));
    entry = configuration;
  }
}
