package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.Identity;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shared writer is tested in this module because {@link FragileDisk} is here. */
class DurableFilesTest {
  @TempDir Path root;

  /** What each fsync has made durable: a file's text, or a directory's entries. */
  private final List<String> fsynced = new ArrayList<>();

  @Test
  void theContentIsFsyncedBeforeTheRenameAndTheDirectoryAfterIt() throws IOException {
    DurableFiles.write(watched("key"), "text");
    assertThat(fsynced).containsExactly("temporary: text", "/: [key]");
  }

  @Test
  void newParentsAreFsyncedFromTheTop() throws IOException {
    DurableFiles.writePrivate(watched("a/b/key"), "text");
    assertThat(fsynced).containsExactly("/: [a]", "/a: [b]", "temporary: text", "/a/b: [key]");
  }

  @Test
  void aNewDataDirectoryIsDurableAndPrivate() throws IOException {
    PrivateFiles.createDirectory(watched("data/n1"));
    assertThat(fsynced).containsExactly("/: [data]", "/data: [n1]");
    assertThat(mode(root.resolve("data/n1"))).isEqualTo("rwx------");
    assertThat(mode(root.resolve("data")))
        .isEqualTo(mode(Files.createDirectory(root.resolve("plain"))));
  }

  @Test
  void anExistingDirectoryBecomesDurableAndKeepsItsMode() throws IOException {
    String before = mode(Files.createDirectory(root.resolve("data")));
    DurableFiles.createPrivateDirectory(watched("data"));
    assertThat(fsynced).containsExactly("/: [data]");
    assertThat(mode(root.resolve("data"))).isEqualTo(before);
  }

  @Test
  void aDeletionIsFsyncedAndAMissingFileIsNoError() throws IOException {
    Files.createFile(root.resolve("mark"));
    DurableFiles.delete(watched("mark"));
    DurableFiles.delete(watched("missing/mark"));
    assertThat(fsynced).containsExactly("/: []");
  }

  @Test
  void aKilledWriteLeavesTheOldOrTheNewSecretAndNothingThatOthersCanRead() throws IOException {
    Path key = root.resolve("key");
    DurableFiles.writePrivate(key, "old");
    for (int steps = 0; ; steps++) {
      try {
        DurableFiles.writePrivate(new FragileDisk(steps).path(key), "new");
        break;
      } catch (FragileDisk.KilledError killed) {
        assertThat(Files.readString(key)).isIn("old", "new");
      }
    }
    assertThat(key).hasContent("new");
    assertThat(names(root)).hasSizeGreaterThan(1);
    for (String name : names(root)) {
      assertThat(mode(root.resolve(name))).isEqualTo("rw-------");
    }
  }

  @Test
  void aNodeKilledWhileItWritesItsIdentityCanBootstrapAgain() throws Exception {
    for (int steps = 0; ; steps++) {
      Path data = root.resolve("killed-after-" + steps);
      try {
        Identity.claim(new FragileDisk(steps).path(data), "cluster", "n1", true);
        break;
      } catch (FragileDisk.KilledError killed) {
        assertThat(Identity.claim(data, "cluster", "n1", true).nodeId()).isEqualTo("n1");
      }
    }
  }

  @Test
  void aFailedFsyncOfTheContentLeavesOnlyTheOldFile() throws IOException {
    Path key = Files.writeString(root.resolve("key"), "old");
    IOException failure = new IOException("Invalid argument");
    FragileDisk disk =
        FragileDisk.watchedBy(
            path -> {
              throw failure;
            });
    assertThatThrownBy(() -> DurableFiles.write(disk.path(key), "new")).isSameAs(failure);
    assertThat(key).hasContent("old");
    assertThat(names(root)).containsExactly("key");
  }

  @Test
  void writesWorkWhereDirectoriesCannotBeFsynced() throws IOException {
    DurableFiles.write(failingDirectories(new AccessDeniedException("a")).resolve("a/key"), "a");
    DurableFiles.write(failingDirectories(new IOException("Invalid argument")).resolve("key"), "b");
    assertThat(root.resolve("a/key")).hasContent("a");
    assertThat(root.resolve("key")).hasContent("b");
  }

  @Test
  void aDiskErrorInTheFsyncOfADirectoryIsThrown() {
    IOException failure = new IOException("Input/output error");
    assertThatThrownBy(() -> DurableFiles.write(failingDirectories(failure).resolve("key"), "text"))
        .isSameAs(failure);
  }

  @Test
  void overlappingWritesDoNotMix() throws IOException {
    Path key = root.resolve("key");
    DurableFiles.write(
        key,
        out -> {
          out.write('a');
          DurableFiles.write(key, "other");
          out.write('b');
        });
    assertThat(key).hasContent("ab");
  }

  @Test
  void anInterruptedThreadWritesAndStaysInterrupted() throws IOException {
    Thread.currentThread().interrupt();
    try {
      DurableFiles.write(root.resolve("key"), "text");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(root.resolve("key")).hasContent("text");
  }

  private Path failingDirectories(IOException failure) {
    return FragileDisk.watchedBy(
            path -> {
              if (Files.isDirectory(path)) {
                throw failure;
              }
            })
        .path(root);
  }

  private Path watched(String name) {
    return FragileDisk.watchedBy(this::note).path(root.resolve(name));
  }

  private void note(Path path) throws IOException {
    if (path.startsWith(root)) {
      String name = DurableFiles.isTemporary(path) ? "temporary" : "/" + root.relativize(path);
      fsynced.add(name + ": " + (Files.isDirectory(path) ? names(path) : Files.readString(path)));
    }
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    }
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
