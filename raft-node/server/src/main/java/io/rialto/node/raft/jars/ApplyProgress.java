package io.rialto.node.raft.jars;

import io.rialto.node.directory.DataFile;
import io.rialto.node.store.DamagedFileException;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * How far a node has ever come with a custom state machine. The database forgets in a crash what
 * was not flushed; this file is written before and after each entry, ahead of any reply. It is
 * synced only around takeovers and at a stop, so it survives any end of the process, but a power
 * cut may set it back. One thread writes, any reads.
 */
public final class ApplyProgress implements AutoCloseable {
  private static final int HASH_BYTES = 32;
  private static final int CONTENT_BYTES = 3 * Long.BYTES + HASH_BYTES + 1;

  private final RandomAccessFile file;
  private volatile long begunIndex;
  private volatile long appliedIndex;
  private volatile long heldIndex;
  private byte[] hash = new byte[HASH_BYTES];
  private boolean isStopped;

  /** Opens the file in a node's data directory, or makes it. */
  public ApplyProgress(Path dataDirectory) throws IOException {
    Path path = DataFile.MACHINE_PROGRESS.in(dataDirectory);
    file = new RandomAccessFile(path.toFile(), "rw");
    try {
      if (file.length() == 0) {
        write();
        sync();
        Directories.sync(dataDirectory);
      } else {
        read(path);
      }
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private void read(Path path) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(CONTENT_BYTES + Integer.BYTES);
    if (file.read(bytes.array()) != bytes.capacity()
        || bytes.getInt(CONTENT_BYTES) != checksum(bytes.array())) {
      throw new DamagedFileException(path, null);
    }
    begunIndex = bytes.getLong();
    appliedIndex = bytes.getLong();
    heldIndex = bytes.getLong();
    bytes.get(hash);
    isStopped = bytes.get() != 0;
  }

  /** The latest entry that this node has ever applied; 0 if none is recorded. */
  public long appliedIndex() {
    return appliedIndex;
  }

  /** The hash after that entry. */
  public synchronized byte[] hash() {
    return hash.clone();
  }

  /** Whether the node has stopped cleanly since that entry, with all of it in a snapshot. */
  public synchronized boolean isStopped() {
    return isStopped;
  }

  /** The entry that was begun and not finished; 0 if there is none. */
  long unfinishedIndex() {
    return begunIndex > appliedIndex ? begunIndex : 0;
  }

  /** The entry that this node has promised to apply only as all members agree; 0 if none. */
  long heldIndex() {
    return heldIndex > appliedIndex ? heldIndex : 0;
  }

  synchronized void begin(long index) throws IOException {
    boolean wasStopped = isStopped;
    begunIndex = index;
    isStopped = false;
    write();
    if (wasStopped) {
      sync();
    }
  }

  synchronized void applied(long index, byte[] hashAfter) throws IOException {
    boolean wasHeld = heldIndex() != 0;
    appliedIndex = index;
    hash = hashAfter;
    write();
    if (wasHeld) {
      sync();
    }
  }

  synchronized void hold(long index) throws IOException {
    heldIndex = index;
    write();
    sync();
  }

  /** A snapshot holds all up to this entry, and the node stops. */
  synchronized void stopped(long snapshotIndex) throws IOException {
    if (file.getFD().valid()) {
      isStopped = snapshotIndex >= appliedIndex;
      write();
      sync();
    }
  }

  private void write() throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(CONTENT_BYTES + Integer.BYTES);
    bytes.putLong(begunIndex).putLong(appliedIndex).putLong(heldIndex).put(hash);
    bytes.put((byte) (isStopped ? 1 : 0)).putInt(checksum(bytes.array()));
    file.seek(0);
    file.write(bytes.array());
  }

  private void sync() throws IOException {
    file.getFD().sync();
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, CONTENT_BYTES);
    return (int) crc.getValue();
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
