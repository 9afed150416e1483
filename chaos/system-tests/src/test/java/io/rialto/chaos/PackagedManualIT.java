package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual works without a checkout. This test reads the built packages and starts nothing. */
class PackagedManualIT {
  @TempDir Path unpacked;

  @Test
  void theArchivesManualHasNoDeadLink() throws IOException {
    try (InputStream archive = built(".tar.gz")) {
      assertThat(DocumentsTest.brokenLinks(unpacked, unpack(archive))).isEmpty();
    }
    try (Stream<Path> folders = Files.list(unpacked)) {
      assertHasTheReferences(folders.findFirst().orElseThrow());
    }
  }

  @Test
  void theDebianPackagesManualHasNoDeadLink() throws IOException {
    try (ArArchiveInputStream parts = new ArArchiveInputStream(built(".deb"))) {
      String part;
      do {
        part = parts.getNextEntry().getName();
      } while (!part.equals("data.tar.gz"));
      assertThat(DocumentsTest.brokenLinks(unpacked, unpack(parts))).isEmpty();
    }
    assertHasTheReferences(unpacked.resolve("usr/lib/rialto"));
  }

  /** The build removes a link whose file it does not ship, which must not happen to these. */
  private static void assertHasTheReferences(Path installation) {
    assertThat(installation.resolve("docs/reference/grpc.md"))
        .content()
        .contains("](../../proto/src/main/protobuf/calls.proto)");
    assertThat(installation.resolve("docs/performance.md"))
        .content()
        .contains("](../chaos/bench/README.md");
    assertThat(installation.resolve("docs/README.md"))
        .content()
        .contains("(`CONTRIBUTING.md` in the sources)");
  }

  private static InputStream built(String suffix) throws IOException {
    try (Stream<Path> files = Files.list(BuiltPrograms.root().resolve("distribution/target"))) {
      Path file = files.filter(it -> it.toString().endsWith(suffix)).findFirst().orElseThrow();
      return new BufferedInputStream(Files.newInputStream(file));
    }
  }

  /** Returns the Markdown files. All other files are left empty. */
  private List<Path> unpack(InputStream tarGz) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (var tar = new TarArchiveInputStream(new GZIPInputStream(tarGz, 1 << 16))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (entry.isDirectory()) {
          continue;
        }
        Path file = entry.resolveIn(unpacked);
        Files.createDirectories(file.getParent());
        if (entry.getName().endsWith(".md")) {
          Files.copy(tar, file);
          pages.add(file);
        } else {
          Files.createFile(file);
        }
      }
    }
    return pages;
  }
}
