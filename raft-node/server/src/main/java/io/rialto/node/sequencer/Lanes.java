package io.rialto.node.sequencer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The queues of all users. A user's commands leave in the order in which they came; users take
 * turns, and one that waits holds nobody else up. A lane exists while something of its user waits
 * or is in flight. Owned by the sequencer's thread.
 */
final class Lanes {
  private final Map<String, Lane> lanes = new LinkedHashMap<>();
  private final ArrayDeque<Lane> ready = new ArrayDeque<>();
  private final Map<String, Set<Lane>> awaitingInput = new LinkedHashMap<>();
  private int waiting;

  /**
   * Lanes that may have commands for which nobody has looked ahead, in the order of their turns.
   */
  private final Set<Lane> toLookAhead = new LinkedHashSet<>();

  /** No command in a lane that awaits input has an earlier one; null if none has any. */
  private InputDeadline earliestDeadline;

  /** Operations that wait, whatever for: those that want input count too. */
  int waiting() {
    return waiting;
  }

  void add(Waiting operation) {
    waiting++;
    Lane lane = lanes.computeIfAbsent(operation.laneName(), Lane::new);
    lane.waiting.add(operation);
    lane.earliestDeadline = InputDeadline.earlier(lane.earliestDeadline, operation.deadline());
    if (lane.state == Lane.State.IDLE) {
      lane.state = Lane.State.READY;
      ready.addLast(lane);
    } else if (lane.state == Lane.State.AWAITING_INPUT) {
      watchDeadlines(lane);
      offerToLookAhead(lane);
    }
  }

  /**
   * Puts operations back at the heads of their lanes, none of which awaits input. Those lanes come
   * first in the next entry, but for the one whose commands have filled the last.
   */
  void takeBack(List<Waiting> operations, String filler) {
    Set<Lane> returned = new LinkedHashSet<>();
    operations.forEach(each -> returned.add(lanes.computeIfAbsent(each.laneName(), Lane::new)));
    for (int at = operations.size() - 1; at >= 0; at--) {
      Waiting operation = operations.get(at);
      Lane lane = lanes.get(operation.laneName());
      lane.waiting.addFirst(operation);
      lane.lookedAhead = 0;
      lane.earliestDeadline = InputDeadline.earlier(lane.earliestDeadline, operation.deadline());
    }
    waiting += operations.size();
    ready.removeIf(returned::contains);
    if (returned.remove(lanes.get(filler))) {
      putBack(lanes.get(filler));
    }
    wakeFirst(List.copyOf(returned));
  }

  boolean awaitsInput(String name) {
    Lane lane = awaitingInput.isEmpty() ? null : lanes.get(name);
    return lane != null && lane.state == Lane.State.AWAITING_INPUT;
  }

  /** The next lane whose turn it is, off the list of ready ones; null if there is none. */
  Lane nextReady() {
    return ready.pollFirst();
  }

  /** Takes the head of a lane that {@link #nextReady} gave, for an entry. */
  Waiting takeForEntry(Lane lane) {
    Waiting head = lane.waiting.remove();
    waiting--;
    lane.inFlight++;
    lane.lookedAhead = Math.max(0, lane.lookedAhead - 1);
    lane.headLeft();
    putBack(lane);
    return head;
  }

  /** Takes a waiting lane's head, and those behind it of the same session: they are sent back. */
  List<Waiting> takeToSendBack(Lane lane) {
    List<Waiting> taken = new ArrayList<>();
    Waiting head = lane.waiting.remove();
    taken.add(head);
    if (head.session() != 0) {
      for (Iterator<Waiting> behind = lane.waiting.iterator(); behind.hasNext(); ) {
        Waiting next = behind.next();
        if (next.session() == head.session()) {
          taken.add(next);
          behind.remove();
        }
      }
    }
    waiting -= taken.size();
    lane.lookedAhead = Math.max(0, lane.lookedAhead - taken.size());
    lane.headLeft();
    putBack(lane);
    return taken;
  }

  /**
   * Takes the chosen commands out of a lane that awaits input, each with those behind it of the
   * same session, which must not overtake it. If the head is among them, the next has its turn.
   */
  List<Waiting> takeOut(Lane lane, Predicate<Waiting> isChosen) {
    Waiting head = lane.waiting.element();
    List<Waiting> taken = new ArrayList<>();
    Set<Long> sessions = new HashSet<>();
    lane.earliestDeadline = null;
    for (int left = lane.waiting.size(); left > 0; left--) {
      Waiting next = lane.waiting.remove();
      if (isChosen.test(next) || (next.session() != 0 && sessions.contains(next.session()))) {
        taken.add(next);
        sessions.add(next.session());
      } else {
        lane.waiting.add(next);
        lane.earliestDeadline = InputDeadline.earlier(lane.earliestDeadline, next.deadline());
      }
    }
    waiting -= taken.size();
    lane.lookedAhead = Math.max(0, lane.lookedAhead - taken.size());
    if (!head.isSameAs(lane.waiting.peek())) {
      stopAwaitingInput(lane);
      lane.headLeft();
      putBack(lane);
    } else {
      watchDeadlines(lane);
    }
    return taken;
  }

  private void stopAwaitingInput(Lane lane) {
    Set<Lane> others = awaitingInput.get(lane.awaitedKey);
    if (others != null && others.remove(lane) && others.isEmpty()) {
      awaitingInput.remove(lane.awaitedKey);
    }
  }

  /** Before this, {@link #overdue} finds nothing; null if it never will as things stand. */
  InputDeadline earliestDeadline() {
    return earliestDeadline;
  }

  /**
   * The lanes that await input and may have a command whose deadline comes by then. Each must be
   * given to {@link #takeOut}.
   */
  List<Lane> overdue(long byNanos) {
    List<Lane> overdue = new ArrayList<>();
    earliestDeadline = null;
    for (Set<Lane> ofKey : awaitingInput.values()) {
      for (Lane lane : ofKey) {
        if (InputDeadline.isDue(lane.earliestDeadline, byNanos)) {
          overdue.add(lane);
        } else {
          watchDeadlines(lane);
        }
      }
    }
    return overdue;
  }

  private void watchDeadlines(Lane lane) {
    earliestDeadline = InputDeadline.earlier(earliestDeadline, lane.earliestDeadline);
  }

  void awaitApplied(Lane lane, long nowNanos) {
    lane.state = Lane.State.AWAITING_APPLIED;
    lackInput(lane, nowNanos);
  }

  void awaitInput(Lane lane, String key, long nowNanos) {
    lane.state = Lane.State.AWAITING_INPUT;
    if (lane.awaitingInputSinceNanos == 0) {
      lane.awaitingInputSinceNanos = nowNanos;
    }
    lackInput(lane, nowNanos);
    lane.awaitedKey = key;
    awaitingInput.computeIfAbsent(key, ignored -> new LinkedHashSet<>()).add(lane);
    watchDeadlines(lane);
    offerToLookAhead(lane);
  }

  /** Puts the lane behind all others that are offered, unless it is among them. */
  void offerToLookAhead(Lane lane) {
    if (lane.waiting.size() > Math.max(1, lane.lookedAhead)) {
      toLookAhead.add(lane);
    }
  }

  /**
   * Takes the first offered lane whose user may look ahead; null if there is none. Its head awaits
   * input, and all before that has been applied.
   */
  Lane nextToLookAhead(Predicate<String> mayLookAhead) {
    for (Iterator<Lane> offered = toLookAhead.iterator(); offered.hasNext(); ) {
      Lane lane = offered.next();
      if (lane.state != Lane.State.AWAITING_INPUT || lane.inFlight > 0) {
        offered.remove();
      } else if (mayLookAhead.test(lane.user)) {
        offered.remove();
        return lane;
      }
    }
    return null;
  }

  boolean hasAnyToLookAhead() {
    return !toLookAhead.isEmpty();
  }

  private static void lackInput(Lane lane, long nowNanos) {
    if (lane.lackingInputSinceNanos == 0) {
      lane.lackingInputSinceNanos = nowNanos;
    }
  }

  /**
   * The lanes that wait for the key's input, in the order in which they came; they no longer do.
   */
  List<Lane> takeAwaitingInput(String key) {
    Set<Lane> taken = awaitingInput.remove(key);
    return taken == null ? List.of() : List.copyOf(taken);
  }

  /** Makes lanes ready ahead of all others, in this order. */
  void wakeFirst(List<Lane> woken) {
    for (int i = woken.size() - 1; i >= 0; i--) {
      woken.get(i).state = Lane.State.READY;
      ready.addFirst(woken.get(i));
    }
  }

  /** So many of the lane's operations are no longer in flight. */
  void settled(Lane lane, int operations) {
    lane.inFlight -= operations;
    if (lane.inFlight < 0) {
      throw new IllegalStateException("more operations of " + lane.user + " ended than began");
    }
    if (lane.inFlight > 0) {
      return;
    }
    if (lane.state == Lane.State.AWAITING_APPLIED) {
      lane.state = Lane.State.READY;
      ready.addLast(lane);
    } else if (lane.state == Lane.State.IDLE) {
      lanes.remove(lane.user);
    } else if (lane.state == Lane.State.AWAITING_INPUT) {
      offerToLookAhead(lane);
    }
  }

  /** Empties all lanes and gives what waited, each user's in its order. */
  List<Waiting> takeAll() {
    List<Waiting> taken = new ArrayList<>();
    ready.clear();
    awaitingInput.clear();
    toLookAhead.clear();
    for (Iterator<Lane> all = lanes.values().iterator(); all.hasNext(); ) {
      Lane lane = all.next();
      taken.addAll(lane.waiting);
      lane.waiting.clear();
      lane.lookedAhead = 0;
      lane.state = Lane.State.IDLE;
      lane.headLeft();
      if (lane.inFlight == 0) {
        all.remove();
      }
    }
    waiting = 0;
    return taken;
  }

  private void putBack(Lane lane) {
    if (lane.waiting.isEmpty() && !toLookAhead.isEmpty()) {
      toLookAhead.remove(lane);
    }
    if (!lane.waiting.isEmpty()) {
      lane.state = Lane.State.READY;
      ready.addLast(lane);
    } else {
      lane.state = Lane.State.IDLE;
      if (lane.inFlight == 0) {
        lanes.remove(lane.user);
      }
    }
  }
}
