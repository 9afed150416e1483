package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cluster incarnations whose entries the event feed has. A restore begins a new one, and gives
 * the log indexes after its backup to other entries; a cursor names its incarnation so that this is
 * noticed.
 *
 * @param incarnations oldest first; empty before storage format 7
 */
record Lineage(List<Incarnation> incarnations) {
  /** It has written the entries after this log index, up to where the next one begins. */
  record Incarnation(long id, long afterIndex) {
    EventCursor start() {
      return new EventCursor(id, afterIndex, 0, 0);
    }
  }

  static Lineage in(StateReader state) {
    byte[] stored = state.get(Table.META, Keys.LINEAGE);
    RowDecoder row = new RowDecoder(stored == null ? new byte[0] : stored);
    List<Incarnation> all = new ArrayList<>();
    while (!row.isAtEnd()) {
      all.add(new Incarnation(row.number(), row.number()));
    }
    return new Lineage(all);
  }

  /** With the incarnation of the entry being applied, which is stored if it is new. */
  Lineage continued(Rows rows) {
    long id = ClusterLife.idIn(rows);
    if (!incarnations.isEmpty() && current().id == id) {
      return this;
    }
    List<Incarnation> all = new ArrayList<>(incarnations);
    all.add(new Incarnation(id, AppliedMark.read(rows).index()));
    RowEncoder row = new RowEncoder();
    all.forEach(each -> row.number(each.id).number(each.afterIndex));
    rows.put(Table.META, Keys.LINEAGE, row.toBytes());
    return new Lineage(all);
  }

  Incarnation first() {
    return incarnations.get(0);
  }

  Incarnation current() {
    return incarnations.get(incarnations.size() - 1);
  }

  /** The one that wrote the entry. */
  Incarnation at(long index) {
    return incarnations.stream()
        .reduce(first(), (found, next) -> next.afterIndex < index ? next : found);
  }

  /** Where to resume if the cursor is not of this history; empty if it is. */
  Optional<EventCursor> divergence(EventCursor cursor, long appliedIndex) {
    Incarnation successor = current();
    long lastIndex = appliedIndex;
    for (int place = incarnations.size() - 1; place >= 0; place--) {
      Incarnation each = incarnations.get(place);
      if (each.id == cursor.incarnation() && cursor.nextIndex() > each.afterIndex) {
        return cursor.index() <= lastIndex ? Optional.empty() : Optional.of(successor.start());
      }
      successor = each;
      lastIndex = each.afterIndex;
    }
    return Optional.of(current().start());
  }
}
