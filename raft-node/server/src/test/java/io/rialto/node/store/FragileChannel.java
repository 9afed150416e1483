package io.rialto.node.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** A file being written; a kill may come in the middle of a write. */
final class FragileChannel extends FileChannel {
  private final FragileDisk disk;
  private final FileChannel file;
  private final Path path;

  FragileChannel(FragileDisk disk, Path path, FileChannel file) {
    this.path = path;
    this.disk = disk;
    this.file = file;
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    disk.grow(null);
    int length = source.remaining();
    int end = source.limit();
    source.limit(source.position() + length / 2);
    while (source.hasRemaining()) {
      file.write(source);
    }
    disk.grow(null);
    source.limit(end);
    while (source.hasRemaining()) {
      file.write(source);
    }
    return length;
  }

  @Override
  public int write(ByteBuffer source, long position) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int read(ByteBuffer target, long position) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    return file.read(target);
  }

  @Override
  public long position() throws IOException {
    return file.position();
  }

  @Override
  public FileChannel position(long position) throws IOException {
    file.position(position);
    return this;
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    disk.step();
    file.truncate(size);
    return this;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    disk.fsync(path);
    file.force(metadata);
  }

  @Override
  public FileLock lock(long position, long size, boolean shared) throws IOException {
    return file.lock(position, size, shared);
  }

  @Override
  public FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return file.tryLock(position, size, shared);
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long position, long size) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
    return file.transferTo(position, count, target);
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long position, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  protected void implCloseChannel() throws IOException {
    file.close();
  }
}
