package io.rialto.node.archive;

import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/** Zstandard, which takes a quarter of gzip's CPU time. Closing a stream closes the one below. */
final class Compression {
  private static final int FASTEST = 1;

  private Compression() {}

  /**
   * Loads the native code once.
   *
   * @param directory where it is unpacked; {@code /tmp} may be mounted {@code noexec}
   */
  static void load(Path directory) throws IOException {
    try {
      Native.load(directory.toFile());
    } catch (LinkageError e) {
      throw new IOException("cannot load zstd from " + directory + ": " + e.getMessage(), e);
    }
  }

  static OutputStream compressing(OutputStream out) throws IOException {
    return new ZstdOutputStreamNoFinalizer(out, FASTEST);
  }

  /** Reading damaged input throws {@link ZstdIOException}, or returns other bytes. */
  static InputStream decompressing(InputStream in) throws IOException {
    return new ZstdInputStreamNoFinalizer(in);
  }
}
