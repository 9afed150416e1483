package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/** A user's pending buys and sells, each a stack with the newest first. */
final class PendingOrders extends CountedRows<Sides<NavigableSet<PendingOrder>>> {

  /** Ids grow with the orders, and are 0 for the oldest: those from before storage format 6. */
  private static final Comparator<PendingOrder> NEWEST_FIRST =
      (one, other) -> {
        int order = Long.compare(other.id(), one.id());
        order = order == 0 ? Long.compare(other.index(), one.index()) : order;
        return order == 0 ? Integer.compare(other.place(), one.place()) : order;
      };

  PendingOrders(UserRows rows, long count) {
    super(rows, "pending orders", count);
  }

  PendingOrders copy(UserRows to) {
    PendingOrders copy = new PendingOrders(to, 0);
    copy.takeCopyOf(this);
    return copy;
  }

  /** The order that ends last; null if there is none. */
  PendingOrder newest(Side side) {
    return newestFirst(side).isEmpty() ? null : held().of(side).first();
  }

  /** The order with this id; null if there is none. */
  PendingOrder named(Side side, long id) {
    PendingOrder justNewer = new PendingOrder(side, Long.MAX_VALUE, 0, "", 0, 0, 0, 0, id);
    PendingOrder order = isEmpty() ? null : held().of(side).higher(justNewer);
    return order != null && order.id() == id ? order : null;
  }

  /** The order that ends first; null if there is none. */
  PendingOrder oldest(Side side) {
    return newestFirst(side).isEmpty() ? null : held().of(side).last();
  }

  /** Good until one comes or goes. */
  Collection<PendingOrder> newestFirst(Side side) {
    return isEmpty() ? Collections.emptyList() : held().of(side);
  }

  /** Adds one that ends after all others. */
  void add(PendingOrder order) {
    held().of(order.side()).add(order);
    changed();
    rows.sink().put(Table.PENDING, TradingKeys.pending(rows.user(), order), order.encode());
  }

  void remove(PendingOrder order) {
    if (!held().of(order.side()).remove(order)) {
      throw new IllegalStateException("no such order: " + order);
    }
    changed();
    rows.sink().delete(Table.PENDING, TradingKeys.pending(rows.user(), order));
  }

  @Override
  Table table() {
    return Table.PENDING;
  }

  @Override
  Sides<NavigableSet<PendingOrder>> none() {
    return new Sides<>(new TreeSet<>(NEWEST_FIRST), new TreeSet<>(NEWEST_FIRST));
  }

  @Override
  UserRows.Visitor into(Sides<NavigableSet<PendingOrder>> empty) {
    return (key, value) -> {
      PendingOrder order = PendingOrder.decode(key, value);
      empty.of(order.side()).add(order);
    };
  }

  @Override
  void pack(Sides<NavigableSet<PendingOrder>> some, RowEncoder to) {
    Sides.pack(some.buys(), some.sells(), PendingOrder::pack, to);
  }

  @Override
  Sides<NavigableSet<PendingOrder>> unpack(RowDecoder packed, long count) {
    Sides<NavigableSet<PendingOrder>> some = none();
    Sides.unpack(packed, count, side -> some.of(side).add(PendingOrder.unpack(packed, side)));
    return some;
  }

  @Override
  long size(Sides<NavigableSet<PendingOrder>> some) {
    return (long) some.buys().size() + some.sells().size();
  }

  @Override
  Sides<NavigableSet<PendingOrder>> copyOf(Sides<NavigableSet<PendingOrder>> some) {
    return new Sides<>(new TreeSet<>(some.buys()), new TreeSet<>(some.sells()));
  }
}
