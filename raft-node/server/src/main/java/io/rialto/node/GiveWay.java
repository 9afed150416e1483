package io.rialto.node;

import io.rialto.node.raft.RaftNode;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands leadership to the others in turn, by name: in an election this node, whose log is as long
 * as theirs, might win again, over and over.
 *
 * <p>Called by one thread.
 */
final class GiveWay implements BooleanSupplier {
  private static final Logger LOG = LoggerFactory.getLogger(GiveWay.class);

  private final RaftNode node;
  private final Supplier<List<String>> others;
  private int turn;

  /**
   * @param others the ids of the other members that have a vote, as they are at the moment
   */
  GiveWay(RaftNode node, Supplier<List<String>> others) {
    this.node = node;
    this.others = others;
  }

  /** Says whether this node led; returns at once. */
  @Override
  public boolean getAsBoolean() {
    if (!node.leadership().leading()) {
      return false;
    }
    List<String> successors = others.get();
    if (!successors.isEmpty()) {
      handOver(successors, turn++, successors.size() - 1);
    }
    return true;
  }

  private void handOver(List<String> successors, int place, int attemptsLeft) {
    String next = successors.get(place % successors.size());
    node.transferLeadership(next)
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                LOG.warn("leadership could not be handed to {}", next, failure);
                if (attemptsLeft > 0) {
                  handOver(successors, place + 1, attemptsLeft - 1);
                }
              }
            });
  }
}
