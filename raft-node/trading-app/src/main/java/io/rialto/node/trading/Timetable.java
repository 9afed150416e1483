package io.rialto.node.trading;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Books scheduled fetches ahead, in evenly spaced slots that the quote proxy's budget has room for.
 * Otherwise a trader who watches live prices could crowd out an unwelcome fetch with orders in many
 * other stocks.
 *
 * <p>The slots divide the schedule's share of the budget: 45 in 63 s for 60 requests a minute. Each
 * fetch books the first free slot from its time on, and the stock that has waited longest books
 * first. The leader announces its bookings a window ahead ({@link #load}), and the proxy lends
 * lookups only what is left. A sixth of the slots is kept for new stocks, so those 45 cover 35
 * stocks at an interval of a minute.
 *
 * <p>Invariant: as far ahead as a trader could know a stock's prices, its bookings are firm. None
 * is moved or dropped there, and none is added either, because a trader could prevent an extra
 * fetch by taking its slot. Beyond that, stocks take turns.
 *
 * <p>Times are log time. Confined to the sequencer's thread.
 *
 * <p>Bookings are firm for the feed's delay plus at least a minute. That delay is estimated from
 * the age of the stock's last scheduled price. It is the source delay until there is such a price,
 * and never more.
 *
 * <p>The timetable has these limits:
 *
 * <ul>
 *   <li>With more stocks than the budget covers, each is fetched less often once the firm bookings
 *       have passed, also for a closing.
 *   <li>A new stock that finds all slots firmly booked uses the kept ones, behind earlier new
 *       stocks and at growing gaps, such as after 1, 3 and 9 minutes. If the day's budget has
 *       nothing left to book, it waits for the source delay.
 *   <li>Unused requests of a daily budget lapse at midnight UTC, so the next fetches can be late.
 *   <li>If the feed suddenly falls behind by more than a minute, a trader can see beyond the firm
 *       bookings until the stock's next fetch.
 *   <li>It is only in the leader's memory, so a new leader, price interval or budget begins a new
 *       one.
 *   <li>With a slow source, or a budget above the plan, lookups can delay a fetch, because both
 *       share the proxy's connections, the provider's rate limit and the circuit breaker. That can
 *       change a fill's price, but undoes no market order unless it outlasts the source delay.
 * </ul>
 */
final class Timetable {
  /** The proxy counts a request for up to 61 s, and a request leaves a little after its slot. */
  static final long WINDOW_MILLIS = 63_000;

  private static final long PLAN_MILLIS = 5_000;

  /** Added to a feed's delay, so that every stock can book the slots that need notice. */
  static final long MARGIN_MILLIS = WINDOW_MILLIS + 2 * PLAN_MILLIS;

  /**
   * One slot in so many lies in the quarter of the budget that the proxy never lends to lookups.
   * The others are booked a window ahead, so that it stops lending them in time.
   */
  private static final int UNLENT_EVERY = 3;

  /** Every second of those is kept for new stocks, which may find all others firmly booked. */
  private static final int KEPT_EVERY = 2 * UNLENT_EVERY;

  /** A stock may take a kept slot if its age has grown by this factor since its previous fetch. */
  private static final int KEPT_BACKOFF = 3;

  private final long slotsPerWindow;

  /** The used slots of the last window, whose stocks may be gone. */
  private final List<Long> used = new ArrayList<>();

  private boolean hasPlan;
  private long plannedMillis;

  /** One stock's bookings. */
  final class Row {
    private final Deque<Long> slots = new ArrayDeque<>();
    private final long sinceMillis;
    private final LongUnaryOperator dueAfter;
    private final LongSupplier delayMillis;
    private long calledMillis;
    private long firmUntilMillis;

    /**
     * Has no bookings yet.
     *
     * @param calledMillis when the stock was last fetched, or began to wait
     * @param dueAfter when it wants its next fetch, given the time of one
     * @param delayMillis how late its feed may be
     */
    Row(long sinceMillis, long calledMillis, LongUnaryOperator dueAfter, LongSupplier delayMillis) {
      this.sinceMillis = sinceMillis;
      this.calledMillis = calledMillis;
      this.dueAfter = dueAfter;
      this.delayMillis = delayMillis;
    }

    /** Whether a booked time has come since the last call. */
    boolean call(long now) {
      boolean hasCome = false;
      while (!slots.isEmpty() && timeOf(slots.getFirst()) <= now) {
        calledMillis = timeOf(slots.getFirst());
        used.add(slots.removeFirst());
        hasCome = true;
      }
      return hasCome;
    }

    /** The time of its next fetch, at the earliest. */
    long nextMillis() {
      return slots.isEmpty()
          ? Math.max(dueAfter.applyAsLong(calledMillis), firmUntilMillis)
          : timeOf(slots.getFirst());
    }

    /** Whether the stock is due, and has to wait longer than a sufficient budget would make it. */
    boolean isLate(long now) {
      long due = Math.max(sinceMillis, dueAfter.applyAsLong(calledMillis));
      return due <= now
          && (slots.isEmpty() ? firmUntilMillis : timeOf(slots.getFirst())) > due + MARGIN_MILLIS;
    }

    private long lastMillis() {
      return slots.isEmpty() ? calledMillis : timeOf(slots.getLast());
    }

    private long horizonMillis(long now) {
      return now
          + Math.min(
              delayMillis.getAsLong() + MARGIN_MILLIS, timeOf(TradingLimits.TIMETABLE_SLOTS_MAX));
    }

    private void keepFirm(long now) {
      firmUntilMillis = Math.min(firmUntilMillis, horizonMillis(now));
      while (!slots.isEmpty() && lastMillis() > Math.max(now, firmUntilMillis)) {
        slots.removeLast();
      }
    }
  }

  /** For three quarters of so many requests a minute; 0 is no limit. */
  Timetable(long perMinute) {
    long share = perMinute < 4 ? Math.max(1, perMinute - 1) : perMinute / 4 * 3;
    slotsPerWindow =
        Math.min(
            perMinute == 0 ? Long.MAX_VALUE : share, TradingLimits.TIMETABLE_SLOTS_PER_MINUTE_MAX);
  }

  /**
   * Books what is not firm again, if a stock is new or some time has passed.
   *
   * @param requestsLeft what the day's budget had released and not yet spent, a moment ago
   */
  void plan(Collection<Row> rows, long now, long requestsLeft) {
    used.removeIf(slot -> timeOf(slot) <= now - WINDOW_MILLIS);
    if (hasPlan
        && now - plannedMillis < PLAN_MILLIS
        && rows.stream().allMatch(row -> row.firmUntilMillis > 0)) {
      return;
    }
    FreeSlots free =
        new FreeSlots(
            now, rows.stream().mapToLong(row -> row.horizonMillis(now)).max().orElse(now));
    long left =
        requestsLeft - used.stream().filter(slot -> timeOf(slot) > now - PLAN_MILLIS).count();
    PriorityQueue<Row> longestWaiting =
        new PriorityQueue<>(Comparator.comparingLong(Row::lastMillis));
    for (Row row : rows) {
      row.keepFirm(now);
      row.slots.forEach(free::remove);
      left -= row.slots.size();
      longestWaiting.add(row);
    }
    while (left > 0 && !longestWaiting.isEmpty()) {
      Row row = longestWaiting.remove();
      if (free.bookNext(row)) {
        left--;
        longestWaiting.add(row);
      }
    }
    rows.forEach(row -> row.firmUntilMillis = row.horizonMillis(now));
    hasPlan = true;
    plannedMillis = now;
  }

  /** How many requests the proxy must not lend, in the fullest window around this time. */
  int load(Collection<Row> rows, long now) {
    List<Long> near = new ArrayList<>(used);
    rows.forEach(
        row ->
            row.slots.stream()
                .takeWhile(slot -> timeOf(slot) <= now + WINDOW_MILLIS)
                .forEach(near::add));
    near.removeIf(slot -> slot % UNLENT_EVERY == 0);
    near.sort(null);
    int most = 0;
    int first = 0;
    for (int last = 0; last < near.size(); last++) {
      while (near.get(last) - near.get(first) >= slotsPerWindow) {
        first++;
      }
      most = Math.max(most, last - first + 1);
    }
    return most;
  }

  private long timeOf(long slot) {
    return slot * WINDOW_MILLIS / slotsPerWindow;
  }

  private long firstSlotFrom(long millis) {
    return (millis * slotsPerWindow + WINDOW_MILLIS - 1) / WINDOW_MILLIS;
  }

  /** What one plan can still book. */
  private final class FreeSlots {
    private static final long NONE = Long.MAX_VALUE;

    private final long first;
    private final long endMillis;
    private final BitSet open = new BitSet();
    private final BitSet kept = new BitSet();

    FreeSlots(long now, long endMillis) {
      this.endMillis = endMillis;
      first = firstSlotFrom(now + 1);
      // For a term's first plan, the previous leader has given notice.
      long noticeMillis = hasPlan ? now + WINDOW_MILLIS : now;
      for (long slot = first; timeOf(slot) <= endMillis; slot++) {
        if (slot % KEPT_EVERY == 0) {
          kept.set((int) (slot - first));
        } else if (slot % UNLENT_EVERY == 0 || timeOf(slot) > noticeMillis) {
          open.set((int) (slot - first));
        }
      }
    }

    void remove(long slot) {
      if (slot >= first) {
        open.clear((int) (slot - first));
        kept.clear((int) (slot - first));
      }
    }

    /** False if there is no slot for the stock's next fetch. */
    boolean bookNext(Row row) {
      long fromMillis =
          Math.max(row.dueAfter.applyAsLong(row.lastMillis()), row.firmUntilMillis + 1);
      long keptFromMillis =
          fromMillis <= row.sinceMillis + WINDOW_MILLIS
              ? fromMillis
              : row.sinceMillis + KEPT_BACKOFF * (row.lastMillis() - row.sinceMillis);
      long slot =
          Math.min(next(open, fromMillis), next(kept, Math.max(fromMillis, keptFromMillis)));
      if (slot == NONE) {
        return false;
      }
      remove(slot);
      row.slots.add(slot);
      return true;
    }

    private long next(BitSet slots, long fromMillis) {
      int found =
          fromMillis > endMillis
              ? -1
              : slots.nextSetBit((int) Math.max(0, firstSlotFrom(fromMillis) - first));
      return found < 0 ? NONE : first + found;
    }
  }
}
