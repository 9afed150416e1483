package io.rialto.chaos.run;

import io.rialto.chaos.report.RunReport.LeaderTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Who led when, as far as it was seen. Of two nodes that say they lead, only the one of the higher
 * term does. Thread-safe.
 */
final class LeaderTerms {

  private final List<LeaderTerm> leaderTerms = new ArrayList<>();
  private int changes;

  /** A node says that it leads. */
  synchronized void seen(String node, long term, long atMillis) {
    if (leaderTerms.isEmpty()) {
      leaderTerms.add(new LeaderTerm(node, term, atMillis, atMillis));
      return;
    }
    LeaderTerm last = leaderTerms.get(leaderTerms.size() - 1);
    if (term == last.term()) {
      leaderTerms.set(
          leaderTerms.size() - 1, new LeaderTerm(node, term, last.fromMillis(), atMillis));
    } else if (term > last.term()) {
      changes += node.equals(last.node()) ? 0 : 1;
      leaderTerms.add(new LeaderTerm(node, term, atMillis, atMillis));
    }
  }

  /** How often a leader of a later term was seen, also if it was the same node. */
  synchronized int elections() {
    return Math.max(0, leaderTerms.size() - 1);
  }

  /** How often another node took over. */
  synchronized int changes() {
    return changes;
  }

  synchronized Optional<LeaderTerm> latest() {
    return leaderTerms.isEmpty()
        ? Optional.empty()
        : Optional.of(leaderTerms.get(leaderTerms.size() - 1));
  }

  synchronized List<LeaderTerm> all() {
    return List.copyOf(leaderTerms);
  }
}
