package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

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
}
