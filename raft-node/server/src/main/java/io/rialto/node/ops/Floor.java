package io.rialto.node.ops;

/**
 * Where a node without its log stands in for the one that it was: a log that reaches the entry
 * (term, logIndex) holds everything that the node had acknowledged.
 *
 * @param currentTerm the term in which the node starts; at least the entry's
 */
public record Floor(long term, long logIndex, long currentTerm) {

  public Floor {
    currentTerm = Math.max(term, currentTerm);
  }

  public static Floor at(long term, long logIndex) {
    return new Floor(term, logIndex, term);
  }
}
