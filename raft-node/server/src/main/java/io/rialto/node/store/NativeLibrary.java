package io.rialto.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * RocksDB's native code, unpacked into the node's own directory: by default each start leaves a
 * copy of it among the temporary files when the process is killed.
 */
public final class NativeLibrary {

  private NativeLibrary() {}

  public static void load(Path directory) throws IOException {
    Files.createDirectories(directory);
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    } catch (RuntimeException e) {
      if (RocksDB.class.getResource("/" + Environment.getJniLibraryFileName("rocksdb")) != null) {
        throw e;
      }
      throw new IOException(
          "this installation has no RocksDB for "
              + System.getProperty("os.name")
              + " on "
              + System.getProperty("os.arch")
              + ": replace lib/rocksdbjni-*.jar with the complete jar of that version"
              + " (org.rocksdb:rocksdbjni on Maven Central)",
          e);
    }
    RocksDB.loadLibrary();
  }
}
