package io.rialto.node.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files of a backup folder that Rialto wrote and that no record may account for: those of a
 * backup that is under way, and those of backups that are being pruned. A name alone proves
 * nothing, since other programs name files by dates and hashes too. If a crash loses a line, its
 * file stays.
 */
final class DeletionList {
  private final Path root;
  private final Path list;

  DeletionList(Path root) {
    this.root = root;
    this.list = root.resolve(".rialto-written");
  }

  void add(Collection<Path> files) throws IOException {
    // Each begins a line, so that one that a full disk has cut short spoils no other.
    String lines =
        files.stream()
            .map(file -> "\n" + root.relativize(file) + ";")
            .collect(Collectors.joining());
    Files.writeString(list, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  Set<Path> files() throws IOException {
    if (!Files.exists(list)) {
      return Set.of();
    }
    return Files.readString(list, StandardCharsets.ISO_8859_1)
        .lines()
        .filter(line -> line.matches("[a-z]+/[\\w.-]+;"))
        .map(line -> root.resolve(line.substring(0, line.length() - 1)))
        .collect(Collectors.toSet());
  }

  void clear() throws IOException {
    Files.deleteIfExists(list);
  }
}
