package io.rialto.node.sequencer;

import io.rialto.proto.log.HashReport;
import java.util.ArrayList;
import java.util.List;

/** The nodes' state hashes that wait for the next entry, in which all replicas compare them. */
final class HashReports implements EntryContributor {
  private final List<HashReport> waiting = new ArrayList<>();

  /** Drops a report that the next entry has no room for. */
  void add(HashReport report) {
    if (waiting.size() < SequencerLimits.ENTRY_HASH_REPORTS_MAX) {
      waiting.add(report);
    }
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
