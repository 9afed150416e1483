package io.rialto.junit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rialto's programs, out of this library into the user's cache: once for each version, since that
 * takes seconds.
 */
final class Programs {
  private static final Duration UNUSED_MAX = Duration.ofDays(14);
  private static final String UNFINISHED = ".part";

  private Programs() {}

  /** The folder with the launcher; made if it is not there. Any thread and process. */
  static Path folder() throws IOException, InterruptedException {
    Path kept = Files.createDirectories(cache());
    Path folder = kept.resolve(build());
    if (!Files.isDirectory(folder)) {
      deleteUnused(kept);
      Path made = Files.createTempDirectory(kept, UNFINISHED);
      unpack(made);
      take(made, folder);
    }
    Files.setLastModifiedTime(folder, FileTime.from(Instant.now()));
    return folder;
  }

  private static Path cache() {
    String named = System.getenv("XDG_CACHE_HOME");
    Path cache =
        named != null && named.startsWith("/")
            ? Path.of(named)
            : Path.of(System.getProperty("user.home"), ".cache");
    return cache.resolve("rialto").resolve("junit");
  }

  /** Tells one build of the programs from all others. */
  private static String build() throws IOException {
    try (InputStream build = Programs.class.getResourceAsStream("build")) {
      return new String(build.readAllBytes(), StandardCharsets.US_ASCII).strip();
    }
  }

  private static void unpack(Path folder) throws IOException, InterruptedException {
    Process tar =
        new ProcessBuilder("tar", "-xzf", "-", "-C", folder.toString(), "--strip-components=1")
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (InputStream archive = Programs.class.getResourceAsStream("programs.tar.gz")) {
      archive.transferTo(tar.getOutputStream());
      tar.getOutputStream().close();
    }
    if (tar.waitFor() != 0) {
      throw new IOException("Rialto's programs could not be unpacked to " + folder);
    }
  }

  /** Another process may have been quicker. */
  private static void take(Path made, Path folder) throws IOException {
    try {
      Files.move(made, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      delete(made);
      if (!Files.isDirectory(folder)) {
        throw e;
      }
    }
  }

  private static void deleteUnused(Path kept) throws IOException {
    List<Path> folders;
    try (Stream<Path> inside = Files.list(kept)) {
      folders = inside.toList();
    }
    Instant oldest = Instant.now().minus(UNUSED_MAX);
    for (Path folder : folders) {
      if (Files.getLastModifiedTime(folder).toInstant().isBefore(oldest)) {
        delete(folder);
      }
    }
  }

  private static void delete(Path folder) throws IOException {
    List<Path> deepestFirst;
    try (Stream<Path> all = Files.walk(folder)) {
      deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : deepestFirst) {
      Files.delete(path);
    }
  }
}
