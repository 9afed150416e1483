package io.rialto.admin.helper;

import io.rialto.admin.cluster.LogLine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Why a node has ended by itself, or not begun: it says its exit code last, and the reason. */
final class HaltLine {

  private static final Pattern HALT =
      Pattern.compile("(?:halting with|cannot start,) (exit code \\d+ .*)");

  /** With the places in the code that the exception behind it has passed. */
  private static final int TAIL_BYTES = 65_536;

  /** More behind it is of a later start. */
  private static final int LINES_BEHIND_MAX = 3;

  private HaltLine() {}

  /** Empty if it was ended by somebody, or if its log cannot be read. */
  static Optional<String> of(Path log) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      byte[] tail = new byte[(int) Math.min(TAIL_BYTES, file.length())];
      file.seek(file.length() - tail.length);
      file.readFully(tail);
      String[] lines = new String(tail, StandardCharsets.UTF_8).split("\n", -1);
      int behind = 0;
      for (int i = lines.length - 1; i >= 0 && behind <= LINES_BEHIND_MAX; i--) {
        Matcher halt = HALT.matcher(LogLine.text(lines[i]));
        if (halt.find()) {
          return Optional.of(halt.group(1));
        }
        boolean isOfException = lines[i].startsWith("\t") || lines[i].startsWith("Caused by");
        behind += isOfException || lines[i].isEmpty() ? 0 : 1;
      }
    } catch (IOException unreadable) {
      return Optional.empty();
    }
    return Optional.empty();
  }
}
