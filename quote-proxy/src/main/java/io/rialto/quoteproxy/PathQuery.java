package io.rialto.quoteproxy;

import io.rialto.proto.shape.SymbolRules;
import java.util.List;
import java.util.Locale;

/**
 * Asks for a symbol's prices over a range. Any times are valid: the simulator cuts the range to
 * what exists.
 */
public record PathQuery(String symbol, long fromMillis, long untilMillis, int pointsMax) {
  private static final int FIELDS = 4;

  /** Throws {@link IllegalArgumentException} with a message for the caller. */
  public PathQuery {
    if (!SymbolRules.EXCHANGE.accepts(symbol) || !symbol.equals(symbol.toUpperCase(Locale.ROOT))) {
      throw new IllegalArgumentException("the symbol is not an exchange symbol in upper case");
    }
    Bounds.require("points of a path", pointsMax, 2, Limits.PATH_POINTS_MAX);
  }

  /** Throws {@link IllegalArgumentException} if these are too much for one call. */
  public static void requireFewEnough(List<PathQuery> queries) {
    Bounds.require("paths", queries.size(), 0, Limits.PATHS_MAX);
    Bounds.require(
        "points of all paths",
        queries.stream().mapToInt(PathQuery::pointsMax).sum(),
        0,
        Limits.PATH_POINTS_PER_CALL_MAX);
  }

  /** The reverse of {@link #line}; throws {@link IllegalArgumentException}. */
  public static PathQuery parse(String line) {
    String[] fields = line.split(" ", -1);
    String form = "a path is asked for as SYMBOL FROM_MILLIS UNTIL_MILLIS POINTS";
    if (fields.length != FIELDS) {
      throw new IllegalArgumentException(form);
    }
    try {
      return new PathQuery(
          fields[0],
          Long.parseLong(fields[1]),
          Long.parseLong(fields[2]),
          Integer.parseInt(fields[3]));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(form, e);
    }
  }

  /** As the simulator reads it, without a line end. */
  public String line() {
    return symbol + " " + fromMillis + " " + untilMillis + " " + pointsMax;
  }
}
