package io.rialto.node.raft.ratis;

import io.rialto.node.ops.DirectoryMark;
import io.rialto.node.ops.Floor;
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
 * @param lostTail when and how the loss was noticed
 */
record FloorMark(Optional<String> lostTail, Optional<Floor> floor) {
  private static final Pattern FLOOR =
      Pattern.compile(
          "(?:\\S+ )?the node started empty in term (\\d{1,18}), and needs entry (\\d{1,18}) of term (\\d{1,18})");

  /** A line that cannot be read counts as a lost tail, whose floor is the highest. */
  static FloorMark read(Path dataDirectory) throws IOException {
    String text = DirectoryMark.logIncomplete(dataDirectory).reason();
    Optional<String> lostTail = Optional.empty();
    Optional<Floor> floor = Optional.empty();
    for (String line : text == null ? new String[0] : text.split("\n")) {
      Matcher found = FLOOR.matcher(line);
      if (found.matches()) {
        floor = Optional.of(new Floor(number(found, 3), number(found, 2), number(found, 1)));
      } else {
        lostTail = Optional.of(line);
      }
    }
    return new FloorMark(lostTail, floor);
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
    return "the node started empty in term "
        + floor.currentTerm()
        + ", and needs entry "
        + floor.logIndex()
        + " of term "
        + floor.term();
  }
}
