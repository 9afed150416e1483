package io.rialto.node.sequencer;

import io.rialto.proto.cluster.MemberMove;
import java.util.ArrayList;
import java.util.List;

/**
 * The moves of members that wait for the next entry. Each comes with a barrier, which has that
 * entry submitted and answers the caller.
 */
final class PendingMoves implements EntryContributor {
  private final List<MemberMove> waiting = new ArrayList<>();

  void add(MemberMove move) {
    waiting.add(move);
  }

  @Override
  public void addTo(EntryBuilder entry) {
    waiting.forEach(entry::add);
    waiting.clear();
  }

  @Override
  public void dropWaiting(Refusal refusal) {
    waiting.clear();
  }
}
