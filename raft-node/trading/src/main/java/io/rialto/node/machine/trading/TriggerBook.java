package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * All armed triggers, by symbol, in firing order. Most are gone before a quote asks for the order,
 * so the newest of a symbol, up to a bound, are sorted only then.
 */
final class TriggerBook {
  /** Of a symbol: no quote has to sort more, however many are armed or have been stored. */
  private static final int UNSORTED_MAX = 1_000;

  /** About what a trigger takes, with its user's name and its places in the sets. */
  private static final int TRIGGER_HEAP_BYTES = 256;

  /** The same for the sets of one symbol. */
  private static final int SYMBOL_HEAP_BYTES = 384;

  /** One symbol's triggers. */
  private static final class Triggers {
    private final TreeSet<ArmedTrigger> sorted = new TreeSet<>();
    private final LinkedHashSet<ArmedTrigger> unsorted = new LinkedHashSet<>();

    private int withWindow;

    void add(ArmedTrigger trigger) {
      withWindow += trigger.window() == null ? 0 : 1;
      unsorted.add(trigger);
      if (unsorted.size() > UNSORTED_MAX) {
        sorted();
      }
    }

    boolean remove(ArmedTrigger trigger) {
      withWindow -= trigger.window() == null ? 0 : 1;
      return unsorted.remove(trigger) || sorted.remove(trigger);
    }

    boolean isEmpty() {
      return unsorted.isEmpty() && sorted.isEmpty();
    }

    /** The first of them in firing order; there is one. */
    ArmedTrigger first() {
      if (unsorted.isEmpty()) {
        return sorted.first();
      }
      ArmedTrigger first = Collections.min(unsorted);
      return sorted.isEmpty() || first.compareTo(sorted.first()) < 0 ? first : sorted.first();
    }

    /** All of them, in firing order. */
    TreeSet<ArmedTrigger> sorted() {
      sorted.addAll(unsorted);
      unsorted.clear();
      return sorted;
    }
  }

  private final RowSink rows;
  private final LinkedHashMap<String, Triggers> bySymbol = new LinkedHashMap<>();

  /** By stock, the armed spellings other than the canonical one. */
  private final Map<String, TreeSet<String>> otherSpellings = new TreeMap<>();

  /** The orders that expire, in the order in which they do. */
  private final TreeSet<ArmedTrigger> expiring =
      new TreeSet<>(
          Comparator.comparingLong(ArmedTrigger::expiresMillis)
              .thenComparingLong(ArmedTrigger::index)
              .thenComparingInt(ArmedTrigger::place));

  private int size;

  TriggerBook(Rows rows) {
    this.rows = rows;
    rows.scan(
        Table.TRIGGERS,
        new byte[0],
        null,
        (key, value) -> {
          insert(ArmedTrigger.decode(key, value));
          return true;
        });
  }

  void arm(ArmedTrigger trigger) {
    insert(trigger);
    rows.put(Table.TRIGGERS, TradingKeys.trigger(trigger), trigger.encode());
  }

  void disarm(ArmedTrigger trigger) {
    Triggers triggers = bySymbol.get(trigger.symbol());
    if (triggers == null || !triggers.remove(trigger)) {
      throw new IllegalStateException("no such trigger: " + trigger);
    }
    size--;
    if (triggers.isEmpty()) {
      bySymbol.remove(trigger.symbol());
      otherSpellings.computeIfPresent(
          SymbolSpelling.canonical(trigger.symbol()),
          (stock, spellings) -> {
            spellings.remove(trigger.symbol());
            return spellings.isEmpty() ? null : spellings;
          });
    }
    if (trigger.isOrder()) {
      expiring.remove(trigger);
    }
    rows.delete(Table.TRIGGERS, TradingKeys.trigger(trigger));
  }

  /** The first order that has expired by this log time; null if none has. */
  ArmedTrigger nextExpired(long millis) {
    return expiring.isEmpty() || !expiring.first().expiresBefore(millis) ? null : expiring.first();
  }

  int size() {
    return size;
  }

  /** An estimate. */
  long heapBytes() {
    return (long) size * TRIGGER_HEAP_BYTES + (long) bySymbol.size() * SYMBOL_HEAP_BYTES;
  }

  boolean isArmed(String symbol) {
    return bySymbol.containsKey(symbol);
  }

  /** The armed spellings of a stock: the canonical one, then the others in alphabetical order. */
  List<String> spellingsOf(String symbol) {
    String stock = SymbolSpelling.canonical(symbol);
    List<String> spellings = new ArrayList<>();
    if (isArmed(stock)) {
      spellings.add(stock);
    }
    if (otherSpellings.containsKey(stock)) {
      spellings.addAll(otherSpellings.get(stock));
    }
    return spellings;
  }

  /** The symbol must be armed. */
  int sizeOf(String symbol) {
    Triggers triggers = bySymbol.get(symbol);
    return triggers.sorted.size() + triggers.unsorted.size();
  }

  boolean hasNextPriceOrders(String symbol) {
    return isArmed(symbol) && bySymbol.get(symbol).withWindow > 0;
  }

  boolean hasNextPriceOrders() {
    return bySymbol.values().stream().anyMatch(triggers -> triggers.withWindow > 0);
  }

  /** The next triggers to have their turn in a round, in firing order, and no more than this. */
  List<ArmedTrigger> next(Round round, int most) {
    Triggers triggers = bySymbol.get(round.symbol());
    List<ArmedTrigger> next = new ArrayList<>();
    if (triggers != null) {
      for (Side side : Side.values()) {
        gather(triggers, side, round, most, next);
      }
    }
    return next;
  }

  /** The first trigger in firing order of every symbol that has one, by symbol. */
  List<ArmedTrigger> firsts() {
    List<ArmedTrigger> firsts = new ArrayList<>(bySymbol.size());
    bySymbol.values().forEach(triggers -> firsts.add(triggers.first()));
    firsts.sort(null);
    return firsts;
  }

  private void insert(ArmedTrigger trigger) {
    String stock = SymbolSpelling.canonical(trigger.symbol());
    if (!stock.equals(trigger.symbol())) {
      otherSpellings.computeIfAbsent(stock, first -> new TreeSet<>()).add(trigger.symbol());
    }
    bySymbol.computeIfAbsent(trigger.symbol(), symbol -> new Triggers()).add(trigger);
    size++;
    if (trigger.expiresBefore(ArmedTrigger.NEVER)) {
      expiring.add(trigger);
    }
  }

  /**
   * Those of one side that are reached stand together, before those that are not. With next-price
   * fills, a quote can end the others too.
   */
  private static void gather(
      Triggers triggers, Side side, Round round, int most, List<ArmedTrigger> gathered) {
    ArmedTrigger from = firstOf(round.symbol(), side);
    if (round.latest() != null && round.latest().compareTo(from) > 0) {
      from = round.latest();
    }
    boolean isOnlyForReached = triggers.withWindow == 0 && !round.use().isNextPrice();
    for (ArmedTrigger trigger : triggers.sorted().tailSet(from, false)) {
      if (trigger.side() != side
          || (isOnlyForReached && !trigger.isReachedBy(round.priceCents()))
          || gathered.size() == most) {
        return;
      }
      if (round.awaits(trigger)) {
        gathered.add(trigger);
      }
    }
  }

  /** Stands before every real trigger of the side. */
  private static ArmedTrigger firstOf(String symbol, Side side) {
    long price =
        switch (side) {
          case BUY -> Long.MAX_VALUE;
          case SELL -> 0;
        };
    return new ArmedTrigger(symbol, side, price, 0, 0, "", 0);
  }
}
