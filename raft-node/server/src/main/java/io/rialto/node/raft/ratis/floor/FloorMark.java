package io.rialto.node.raft.ratis.floor;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Floor;
import io.rialto.node.process.Advice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The contents of the file {@code LOG_INCOMPLETE}: a line for a lost tail, a line for the floor of
 * a node that started empty, or both. Version 0.2.0 reads any text as a lost tail, so the node's
 * votes stay restricted after a rollback.
 *
 * <p>The floor has a checksum, and the node does not start with a damaged one.
 *
 * @param lostTail when and how the loss was noticed
 */
public record FloorMark(Optional<String> lostTail, Optional<Floor> floor) {
  private static final String BEGINNING = "the node started empty in term ";
  private static final String CHECKSUM = "; CRC32C ";
  private static final Pattern NUMBERS =
      Pattern.compile(BEGINNING + "(\\d{1,18}), and needs entry (\\d{1,18}) of term (\\d{1,18})");

  /**
   * Any line but that of a floor counts as a lost tail.
   *
   * @throws IOException if the floor is damaged. It cannot count as a lost tail, whose floor drops
   *     once the voters in a partial log have answered
   */
  public static FloorMark read(Path dataDirectory) throws IOException {
    String text = DirectoryMark.logIncomplete(dataDirectory).reason();
    Optional<String> lostTail = Optional.empty();
    Optional<Floor> floor = Optional.empty();
    for (String line : text == null ? new String[0] : text.split("\n")) {
      if (line.contains(BEGINNING) || line.contains(CHECKSUM)) {
        floor = Optional.of(parse(line, dataDirectory));
      } else {
        lostTail = Optional.of(line);
      }
    }
    return new FloorMark(lostTail, floor);
  }

  private static Floor parse(String line, Path dataDirectory) throws IOException {
    Matcher found = NUMBERS.matcher(line);
    if (found.find()) {
      Floor floor = new Floor(number(found, 3), number(found, 2), number(found, 1));
      // The file's first line begins with a time.
      if (line.matches("(\\S+ )?" + Pattern.quote(line(floor)))) {
        return floor;
      }
    }
    throw new IOException(
        "the vote floor in "
            + DataFile.LOG_INCOMPLETE.in(dataDirectory)
            + " is damaged. "
            + Advice.REBUILD_OR_RECOVER);
  }

  private static long number(Matcher found, int group) {
    return Long.parseLong(found.group(group));
  }

  /** It is on the disk then. */
  void write(Path dataDirectory) {
    DirectoryMark.logIncomplete(dataDirectory)
        .set(
            Stream.concat(lostTail.stream(), floor.map(FloorMark::line).stream())
                .collect(Collectors.joining("\n")));
  }

  private static String line(Floor floor) {
    return BEGINNING
        + floor.currentTerm()
        + ", and needs entry "
        + floor.logIndex()
        + " of term "
        + floor.term()
        + CHECKSUM
        + floor.checksum();
  }
}
