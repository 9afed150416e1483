package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The archive's policy and progress: one row, absent until an administrator sets a policy or a
 * retention period. Only {@link ArchiveRules} changes an instance; whoever reads the row gets one
 * of their own.
 */
public final class ArchiveState {
  private static final long DAY_MILLIS = 86_400_000;

  /** Where objects are. Endpoint and region are empty unless an S3 store was given them. */
  public record Store(String url, String endpoint, String region) {}

  final List<Store> stores = new ArrayList<>();
  final SortedSet<String> confirmed = new TreeSet<>();
  final SortedMap<String, String> faults = new TreeMap<>();
  int currentStore;
  long afterMillis;
  long watermark;
  long segments;
  long storedBytes;
  Segment pending;
  long proposedMillis;
  ArchiveHoldings holdings;

  /** {@link KnownUsers} lacks the entries after the first of these, up to the second. */
  long knownUpTo;

  long knownFrom;

  private ArchiveState() {}

  public static ArchiveState in(StateReader reader) {
    ArchiveState state = new ArchiveState();
    byte[] row = reader.get(Table.META, Keys.ARCHIVE);
    if (row != null) {
      state.decode(new RowDecoder(row));
    }
    state.holdings = ArchiveHoldings.in(reader);
    return state;
  }

  private void decode(RowDecoder row) {
    for (long left = row.number(); left > 0; left--) {
      stores.add(new Store(row.text(), row.text(), row.text()));
    }
    currentStore = (int) row.number();
    afterMillis = row.number();
    watermark = row.number();
    segments = row.number();
    storedBytes = row.number();
    knownUpTo = row.number();
    knownFrom = row.number();
    proposedMillis = row.number();
    pending = row.byte1() == 0 ? null : Segment.decode(row);
    for (long left = row.number(); left > 0; left--) {
      confirmed.add(row.text());
    }
    for (long left = row.number(); left > 0; left--) {
      faults.put(row.text(), row.text());
    }
    row.end();
  }

  byte[] encode() {
    RowEncoder row = new RowEncoder().number(stores.size());
    stores.forEach(store -> row.text(store.url).text(store.endpoint).text(store.region));
    row.number(currentStore).number(afterMillis).number(watermark);
    row.number(segments).number(storedBytes).number(knownUpTo).number(knownFrom);
    row.number(proposedMillis).byte1(pending == null ? 0 : 1);
    if (pending != null) {
      pending.encodeInto(row);
    }
    row.number(confirmed.size());
    confirmed.forEach(row::text);
    row.number(faults.size());
    faults.forEach((node, fault) -> row.text(node).text(fault));
    return row.toBytes();
  }

  /** Every store that a policy has named; empty if there never was one. */
  public List<Store> stores() {
    return Collections.unmodifiableList(stores);
  }

  /** The place in {@link #stores} of the one that new segments go to. */
  public int currentStore() {
    return currentStore;
  }

  /** How old an event must be to be archived; 0 while archiving is off. */
  public long afterMillis() {
    return afterMillis;
  }

  /** The log time that one segment of a quiet cluster covers. */
  public long periodMillis() {
    return Math.min(afterMillis, DAY_MILLIS);
  }

  /**
   * Events up to this log index are archived, or deleted by the {@link Retention}; no cluster has
   * both. Their rows may be gone, and nobody reads them.
   */
  public long watermark() {
    return watermark;
  }

  /** The watermark if an archive has moved it; else 0. */
  public long archivedUpTo() {
    return segments > 0 ? watermark : 0;
  }

  /** The watermark if a retention period has moved it; else 0. */
  public long deletedUpTo() {
    return segments > 0 ? 0 : watermark;
  }

  /** Whether the rules can do without the rows of old events, so that segments are accepted. */
  public boolean takesSegments() {
    return afterMillis > 0 && knowsAllUsers();
  }

  boolean knowsAllUsers() {
    return knownFrom > 0 && knownUpTo >= knownFrom;
  }

  public long segments() {
    return segments;
  }

  public long storedBytes() {
    return storedBytes;
  }

  /** The segment that awaits confirmation; null if there is none. */
  public Segment pending() {
    return pending;
  }

  /** The log time at which the pending segment was proposed. */
  public long proposedMillis() {
    return proposedMillis;
  }

  /** The nodes that have confirmed the pending segment. */
  public SortedSet<String> confirmed() {
    return Collections.unmodifiableSortedSet(confirmed);
  }

  /** Empty before storage format 7. */
  public ArchiveHoldings holdings() {
    return holdings;
  }

  /** By node, why it cannot archive. */
  public SortedMap<String, String> faults() {
    return Collections.unmodifiableSortedMap(faults);
  }
}
