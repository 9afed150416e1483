package io.rialto.node.store;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * RocksDB's native code, unpacked into the node's own directory: by default each start leaves a
 * copy of it among the temporary files when the process is killed.
 */
public final class NativeLibrary {

  /** The name that {@link RocksDB#loadLibrary(List)} looks for, which differs from the jar's. */
  private static final String FILE = Environment.getJniLibraryFileName("rocksdbjni");

  private NativeLibrary() {}

  public static synchronized void load(Path directory) throws IOException {
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw unwritable(directory, e);
    }
    if (RocksDB.rocksdbVersion() != null) {
      return;
    }
    String name = Environment.getJniLibraryFileName("rocksdb");
    URL bundled = RocksDB.class.getResource("/" + name);
    if (bundled == null || isInstalled(System.getProperty("java.library.path", ""))) {
      loadFromSystem(directory);
      return;
    }
    // RocksDB's own loader, which earlier releases use, leaves this one after a kill.
    Files.deleteIfExists(directory.resolve(name));
    unpack(bundled, directory.resolve(FILE));
    RocksDB.loadLibrary(List.of(directory.toAbsolutePath().toString()));
  }

  /** Whether RocksDB's own loader would find a library there, which it prefers to the jar's. */
  private static boolean isInstalled(String libraryPath) {
    return Stream.of(
            Environment.getSharedLibraryName("rocksdb"),
            Environment.getJniLibraryName("rocksdb"),
            Environment.getFallbackJniLibraryName("rocksdb"))
        .filter(Objects::nonNull)
        .map(System::mapLibraryName)
        // On macOS, the JDK also tries the suffix that RocksDB's file has.
        .flatMap(name -> Stream.of(name, name.replace(".dylib", ".jnilib")))
        .anyMatch(
            name ->
                Stream.of(libraryPath.split(File.pathSeparator, -1))
                    .anyMatch(directory -> Files.exists(Path.of(directory, name))));
  }

  /** Keeps a file that has the jar entry's checksum, since that is far quicker to check. */
  static void unpack(URL bundled, Path file) throws IOException {
    URLConnection entry = bundled.openConnection();
    if (entry instanceof JarURLConnection jar && hasChecksum(file, jar.getJarEntry().getCrc())) {
      return;
    }
    try (InputStream content = entry.getInputStream()) {
      Files.copy(content, file, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      // A part of it would keep a full disk full.
      file.toFile().delete();
      throw unwritable(file.getParent(), e);
    }
  }

  private static IOException unwritable(Path directory, IOException cause) {
    return new IOException(
        "cannot unpack RocksDB's library: "
            + directory
            + " must be a directory that this user can write, with 20 MB free",
        cause);
  }

  private static boolean hasChecksum(Path file, long crc) {
    try (CheckedInputStream content =
        new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
      content.transferTo(OutputStream.nullOutputStream());
      return content.getChecksum().getValue() == crc;
    } catch (IOException missingOrUnreadable) {
      return false;
    }
  }

  private static void loadFromSystem(Path directory) throws IOException {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    } catch (RuntimeException e) {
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
