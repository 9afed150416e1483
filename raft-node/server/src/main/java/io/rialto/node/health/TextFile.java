package io.rialto.node.health;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Small files in which the kernel tells things; without a file there is nothing to tell. */
final class TextFile {

  private TextFile() {}

  /** Empty if the file is not there, or cannot be read. */
  static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    } catch (IOException absent) {
      return List.of();
    }
  }

  /** A file that is one whole number. */
  static Optional<Long> number(Path file) {
    return lines(file).stream().findFirst().flatMap(Numbers::whole);
  }
}
