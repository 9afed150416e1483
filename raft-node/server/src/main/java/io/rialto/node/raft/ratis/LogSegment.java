package io.rialto.node.raft.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of the Raft log, by its name as the engine gives it.
 *
 * @param start the index of its first entry
 * @param end the index of its last entry; {@link #STILL_OPEN} for the one being written
 */
public record LogSegment(Path file, long start, long end) {
  static final Comparator<LogSegment> BY_START = Comparator.comparingLong(LogSegment::start);

  private static final long STILL_OPEN = -1;
  private static final Pattern CLOSED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})(?:\\..*)?");

  /** How the engine names a file that nobody writes any more. */
  public static String name(long start, long end) {
    return "log_" + start + "-" + end;
  }

  public boolean open() {
    return end == STILL_OPEN;
  }

  /** In order; none if there is no such directory. */
  public static List<LogSegment> in(Path directory) throws IOException {
    List<LogSegment> segments = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.toList()) {
          addSegment(segments, file);
        }
      }
    }
    segments.sort(BY_START);
    return segments;
  }

  private static void addSegment(List<LogSegment> segments, Path file) throws IOException {
    String name = file.getFileName().toString();
    Matcher closed = CLOSED.matcher(name);
    Matcher open = OPEN.matcher(name);
    if (closed.matches()) {
      long start = Long.parseLong(closed.group(1));
      segments.add(new LogSegment(file, start, Long.parseLong(closed.group(2))));
    } else if (open.matches() && !isEmpty(file)) {
      segments.add(new LogSegment(file, Long.parseLong(open.group(1)), STILL_OPEN));
    }
  }

  /** The engine may close it, which gives it another name, while it is looked at. */
  private static boolean isEmpty(Path file) throws IOException {
    try {
      return Files.size(file) == 0;
    } catch (NoSuchFileException closed) {
      return true;
    }
  }
}
