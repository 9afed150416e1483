package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.rows.StateReader;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place in the event feed.
 *
 * @param position how many audit records of the entry at {@code index} are behind; 0 for all
 * @param settledIndex if not 0, the consumer began with a summary that showed the rounds up to this
 *     log index as finished, so their deferred fills are left out
 */
public record EventCursor(long incarnation, long index, int position, long settledIndex) {
  private static final Pattern TEXT =
      Pattern.compile("e([0-9a-z]{1,12})-([0-9]{1,18})-([0-9]{1,9})-([0-9]{1,18})z");

  /** The cursor that goes with summaries out of this state; empty before storage format 7. */
  public static String ofSummary(StateReader state) {
    Lineage lineage = Lineage.in(state);
    if (lineage.incarnations().isEmpty()) {
      return "";
    }
    long index = AppliedMark.read(state).index();
    return new EventCursor(
            lineage.current().id(), index, 0, Rounds.read(state).isEmpty() ? 0 : index)
        .text();
  }

  /** Empty if the text is no cursor. The last letter tells a truncated one from a whole one. */
  public static Optional<EventCursor> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new EventCursor(
                Long.parseLong(parts.group(1), Character.MAX_RADIX),
                Long.parseLong(parts.group(2)),
                Integer.parseInt(parts.group(3)),
                Long.parseLong(parts.group(4))))
        : Optional.empty();
  }

  String text() {
    return "e"
        + Long.toString(incarnation, Character.MAX_RADIX)
        + "-"
        + index
        + "-"
        + position
        + "-"
        + settledIndex
        + "z";
  }

  /** The first entry that can have events after this place. */
  public long nextIndex() {
    return position == 0 ? index + 1 : index;
  }
}
