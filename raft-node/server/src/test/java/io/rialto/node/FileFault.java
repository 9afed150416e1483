package io.rialto.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** What a faulty disk does to a file. */
public enum FileFault {
  FLIP,
  TRUNCATE,
  DELETE;

  /** Hits the first third of the contents: a log segment ends in preallocated zeros. */
  public void hit(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int used = bytes.length;
    while (used > 0 && bytes[used - 1] == 0) {
      used--;
    }
    int offset = used / 3;
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      switch (this) {
        case FLIP ->
            channel.write(
                ByteBuffer.wrap(new byte[] {(byte) (used == 0 ? 1 : bytes[offset] ^ 1)}), offset);
        case TRUNCATE -> channel.truncate(offset);
        case DELETE -> Files.delete(file);
      }
    }
  }
}
