package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

class NativeLibraryTest {

  private static final URL ENTRY = RocksDB.class.getResource("RocksDB.class");

  @TempDir Path directory;

  @Test
  void anIntactCopyIsKept() throws IOException {
    Path file = directory.resolve("library");
    NativeLibrary.unpack(ENTRY, file);
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));

    NativeLibrary.unpack(ENTRY, file);

    assertThat(Files.getLastModifiedTime(file).toMillis()).isEqualTo(1_000);
  }

  @Test
  void aCopyThatIsEmptyTornOrDamagedIsReplaced() throws IOException {
    byte[] whole;
    try (InputStream content = ENTRY.openStream()) {
      whole = content.readAllBytes();
    }
    byte[] flipped = whole.clone();
    flipped[whole.length / 2] ^= 1;
    for (byte[] damaged : List.of(new byte[0], Arrays.copyOf(whole, 4_096), flipped)) {
      Path file = Files.write(directory.resolve("library"), damaged);

      NativeLibrary.unpack(ENTRY, file);

      assertThat(file).hasBinaryContent(whole);
    }
  }

  @Test
  void aDirectoryThatCannotBeWrittenIsNamed() throws IOException {
    Path inTheWay = Files.createFile(directory.resolve("native"));

    assertThatThrownBy(() -> NativeLibrary.load(inTheWay))
        .hasMessageContaining(inTheWay + " must be a directory");
    assertThatThrownBy(() -> NativeLibrary.unpack(ENTRY, inTheWay.resolve("library")))
        .hasMessageContaining(inTheWay + " must be a directory");
  }

  @Test
  void aLibraryOnTheLibraryPathIsPreferred() throws Exception {
    String name = Environment.getJniLibraryFileName("rocksdb");
    NativeLibrary.unpack(RocksDB.class.getResource("/" + name), directory.resolve(name));
    Path own = directory.resolve("native");

    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.library.path=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                Loading.class.getName(),
                own.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
    assertThat(own).isEmptyDirectory();
  }

  /** A JVM reads its library path only when it starts. */
  static final class Loading {
    private Loading() {}

    public static void main(String[] arguments) throws IOException {
      NativeLibrary.load(Path.of(arguments[0]));
      Runtime.getRuntime().halt(0);
    }
  }
}
