package io.rialto.workloads;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * The malformed lines above a file's first command. They are held until it shows whether they are
 * titles, which are skipped: all above a header, and without one those that read like a sentence.
 */
final class Preamble {
  /** One value, or a first one of several words: {@code AD,alice,5} is a mistyped command. */
  private static final Pattern TITLE =
      Pattern.compile("(?!\"?\\[)([^,;\t]*[,;\t ]*|\\s*[^,;\t ]+[: ] *[^,;\t ].*)");

  private record Held(WorkloadLine line, boolean isTitle, boolean beginsWithCommand) {}

  private final Deque<Held> held = new ArrayDeque<>();
  private boolean isOver;

  /** Takes the next line; {@link #poll} gives it back unless it is a title. */
  void add(WorkloadLine line, String text) {
    if (!isOver && line instanceof WorkloadCommand) {
      held.removeIf(Held::isTitle);
    }
    isOver |= line instanceof WorkloadCommand || held.size() >= WorkloadLimits.TITLE_ROWS_MAX;
    boolean isCommand = isOver || WorkloadParser.beginsWithCommand(text);
    held.add(new Held(line, !isCommand && TITLE.matcher(text).matches(), isCommand));
  }

  void headerFollows() {
    held.removeIf(above -> !above.beginsWithCommand());
  }

  void fileEnds() {
    isOver = true;
  }

  /** The next line for the reader's caller; null if there is none yet. */
  WorkloadLine poll() {
    return isOver && !held.isEmpty() ? held.poll().line() : null;
  }
}
