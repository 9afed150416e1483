package io.rialto.node.archive;

import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.LogRanges;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names missing segments in a node's fault. Storage format 6 replicates nothing else about them, so
 * there the text is also how a loss reaches the leader and outlasts a restart or a rebuild.
 */
final class LossText {
  private static final String START = "the archive lacks log index ";
  private static final Pattern RANGE =
      Pattern.compile("(?:^" + START + "|\\G, )(\\d{1,18}) to (\\d{1,18})");
  private static final int RANGES_MAX = 10;

  private LossText() {}

  static String of(LogRanges missing) {
    return missing.ranges().stream()
        .limit(RANGES_MAX)
        .map(LogRanges.Range::toString)
        .collect(
            Collectors.joining(
                ", ", START, missing.ranges().size() > RANGES_MAX ? " and more" : ""));
  }

  static LogRanges parse(String fault) {
    return new LogRanges(
        RANGE
            .matcher(fault)
            .results()
            .map(
                range ->
                    new LogRanges.Range(
                        Long.parseLong(range.group(1)), Long.parseLong(range.group(2))))
            .toList());
  }

  /** All that the state, or one of these nodes, calls missing. */
  static LogRanges missing(ArchiveState state, Set<String> nodes) {
    return nodes.stream()
        .map(node -> parse(state.faults().getOrDefault(node, "")))
        .reduce(state.holdings().missing(), LogRanges::plus)
        .minus(state.holdings().declaredLost());
  }
}
