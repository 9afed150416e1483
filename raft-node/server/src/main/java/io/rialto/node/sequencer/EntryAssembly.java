package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.statemachine.RuleTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What goes into the next entry, and what waits for external input before it may: fresh input
 * first, then the heads of the lanes in turn. Confined to one thread, the sequencer's.
 */
final class EntryAssembly implements InputContext {

  /** What the sequencer has around it. */
  interface Surroundings {

    /** A monotonic clock. */
    long nanos();

    /** Runs a task on the sequencer's thread, later. Any thread. */
    void post(Runnable task);

    /** The leader's wall clock. */
    long stampMillis();

    /** The term in which this node leads; 0 if it does not. */
    long termLed();

    /** Commands have waited so long together for input: their own, or of one before them. */
    void waitedForInput(long nanos);

    /** Answers a lane's waiting commands: the first one so, those behind it otherwise. */
    void sendBack(List<Waiting> operations, Refusal first, Refusal behind);
  }

  /** Deadlines that lie this close are met together, so that a long lane is seldom searched. */
  private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The lane of the operations of no user, which never waits for input. */
  private static final String NO_USER = "";

  private final Surroundings surroundings;
  private final ReplicatedMachine machine;
  private final ExternalInput input;
  private final AtomicLong logTimeMillis = new AtomicLong();
  private final Lanes lanes = new Lanes();
  private final EntryCap cap;

  EntryAssembly(
      ReplicatedMachine machine, ExternalInput input, EntryCap cap, Surroundings surroundings) {
    this.cap = cap;
    this.machine = machine;
    this.surroundings = surroundings;
    this.input = input;
    input.connect(this);
  }

  /** Whatever its source, an operation that could make an entry too large is sent back. */
  void add(Waiting operation) {
    int bytesMax = EntryBuilder.bytesMax(operation);
    if (operation.bytes() > bytesMax) {
      Refusal refusal =
          Refusal.invalid(
              "an operation of %d bytes is over the limit of %d"
                  .formatted(operation.bytes(), bytesMax));
      surroundings.sendBack(List.of(operation), refusal, refusal);
    } else if (lanes.awaitsInput(operation.laneName())) {
      addBehindInput(operation, logTimeAt(stampMillis()));
    } else {
      lanes.add(operation);
    }
  }

  /**
   * Behind a wait for input, a sender whose clock is off would never learn of that, and one whose
   * reply was lost would wait for the rest of its basket.
   */
  private void addBehindInput(Waiting operation, long logTime) {
    if (operation.isUntimely(logTime)) {
      Refusal refusal = Refusal.untimely(operation.sentMillis(), logTime);
      surroundings.sendBack(List.of(operation), refusal, refusal);
      return;
    }
    try (StateView view = machine.briefView()) {
      lanes.add(isRepeat(view, operation) ? operation.asLookupIn(NO_USER) : operation);
    }
  }

  /** In a session, a new sequence waits for its predecessor, whatever its command repeats. */
  private boolean isRepeat(StateReader state, Waiting operation) {
    return operation.isAnsweredIn(state)
        || (operation.session() == 0
            && !operation.isLookup()
            && operation.request().isIdTaken(state));
  }

  /** This node leads. A snapshot may have skipped a rewind of log time. */
  void elected() {
    logTimeMillis.set(machine.standing().applied().logTimeMillis());
    input.elected();
    cap.forget();
  }

  /** Log time, were an entry with this stamp applied next. */
  long logTimeAt(long stampMillis) {
    return Math.max(stampMillis, logTimeMillis.get());
  }

  /**
   * Whether there may be one more entry than are under way. What an entry costs depends little on
   * how much it holds, so a second one pays only if there is much for it: with less they would make
   * each other slow, and what waits for the first leaves together soon. None follows an entry that
   * may overflow: it would overtake the commands that turn out not to fit.
   */
  boolean mayFill(int underWay) {
    return underWay == 0
        || (underWay < RaftLimits.ENTRIES_IN_FLIGHT_MAX
            && !cap.mayOverflow()
            && lanes.waiting() >= SequencerLimits.ENTRY_AHEAD_OPERATIONS_MIN);
  }

  /** Fills the entry of this number with what may go into it at this log time. */
  void fill(EntryBuilder entry, long entryNumber, long logTime) {
    input.supply(entry, entryNumber, logTime);
    cap.beginEntry();
    long nowNanos = nanos();
    while (entry.hasRoom()) {
      Lane lane = lanes.nextReady();
      if (lane == null) {
        break;
      }
      Waiting next = lane.waiting.element();
      if (!entry.hasRoomFor(next) || !cap.admit(next, lane.inFlight, nowNanos)) {
        lanes.wakeFirst(List.of(lane));
        break;
      }
      place(lane, entry, entryNumber, logTime);
    }
  }

  /** Puts a lane's head into the entry, or lets the lane wait for what the head lacks. */
  private void place(Lane lane, EntryBuilder entry, long entryNumber, long logTime) {
    Waiting head = lane.waiting.element();
    String missing = missingFor(head, logTime);
    if (head.isUntimely(logTime)) {
      Refusal refusal = Refusal.untimely(head.sentMillis(), logTime);
      endInputWait(lane);
      surroundings.sendBack(lanes.takeToSendBack(lane), refusal, refusal);
    } else if (isForAnotherJar(head)) {
      sendBack(lane, Refusal.overloaded("the jar has changed since the command was checked"));
    } else if (missing != null && lane.noInput != null) {
      lane.noInput.accept(entry);
      moveHead(lane, entry, entryNumber);
    } else if (missing != null && input.isOnItsWay(missing)) {
      awaitInput(lane, missing, logTime);
    } else if (missing != null && lane.inFlight > 0) {
      lanes.awaitApplied(lane, surroundings.nanos());
    } else if (missing == null
        || !isWorthFetching(head, logTime)
        || input.supplyAhead(missing, head, entry, entryNumber, logTime)) {
      moveHead(lane, entry, entryNumber);
    } else {
      fetchWithinTier(lane, missing, logTime);
    }
  }

  /** Its retry is checked against the new jar. No entry is filled while a jar is in flight. */
  private boolean isForAnotherJar(Waiting operation) {
    String jar = operation.request().checkedJar();
    return !jar.isEmpty() && !operation.isLookup() && !jar.equals(machine.blueprint().jarInForce());
  }

  private void moveHead(Lane lane, EntryBuilder entry, long entryNumber) {
    endInputWait(lane);
    Waiting head = lanes.takeForEntry(lane);
    entry.add(lane, head);
    if (head.command() != null) {
      input.placed(head.request(), entryNumber);
    }
  }

  /** Begins the fetches for commands behind a head that awaits input. Users take turns. */
  void lookAhead() {
    while (lanes.hasAnyToLookAhead() && input.mayLookAhead()) {
      Lane lane = lanes.nextToLookAhead(input::mayLookAhead);
      if (lane == null) {
        return;
      }
      lookAheadOnce(lane, logTimeAt(stampMillis()));
    }
  }

  /** For the lane's next command that lacks input. */
  private void lookAheadOnce(Lane lane, long logTime) {
    List<Waiting> first =
        lane.waiting.stream().limit(SequencerLimits.LOOK_AHEAD_COMMANDS_MAX).toList();
    for (int at = Math.max(1, lane.lookedAhead); at < first.size(); at++) {
      Waiting next = first.get(at);
      String missing = next.isUntimely(logTime) ? null : missingFor(next, logTime);
      if (missing != null) {
        if (lookAheadFor(missing, next, first.subList(0, at), logTime)) {
          lane.lookedAhead = at + 1;
          lanes.offerToLookAhead(lane);
        }
        return;
      }
      lane.lookedAhead = at + 1;
    }
  }

  /** As {@link ExternalInput#lookAhead}. What repeats a command gets that one's reply. */
  private boolean lookAheadFor(String key, Waiting operation, List<Waiting> before, long logTime) {
    Attempt attempt = operation.attempt();
    try (StateView view = machine.briefView()) {
      return (attempt != null && before.stream().anyMatch(each -> attempt.equals(each.attempt())))
          || operation.isAnsweredIn(view)
          || input.lookAhead(key, operation, before, view, logTime);
    }
  }

  private String missingFor(Waiting operation, long logTime) {
    return operation.command() == null || operation.isLookup()
        ? null
        : input.missingFor(operation.request(), logTime);
  }

  /** Until {@link #sendBackOverdue} may have work. */
  long nanosUntilDeadline() {
    InputDeadline earliest = lanes.earliestDeadline();
    return earliest == null ? Long.MAX_VALUE : earliest.nanos() - nanos();
  }

  /**
   * Sends back the commands whose deadline has come while they wait for input, their own or that of
   * a command before them. The fetches go on. Returns whether lanes may have become ready.
   */
  boolean sendBackOverdue() {
    if (nanosUntilDeadline() > 0) {
      return false;
    }
    long byNanos = nanos() + SWEEP_NANOS;
    for (Lane lane : lanes.overdue(byNanos)) {
      sendBackFrom(
          lane,
          each -> InputDeadline.isDue(each.deadline(), byNanos),
          input.notInTime(lane.awaitedKey));
    }
    return true;
  }

  /**
   * Ends the wait of the chosen commands of a lane whose head awaits input. One that repeats an
   * answered command changes nothing, so it may leave the user's order to get its reply.
   */
  private void sendBackFrom(Lane lane, Predicate<Waiting> isChosen, Refusal refusal) {
    Waiting head = lane.waiting.element();
    long lackingSinceNanos = lane.lackingInputSinceNanos;
    List<Waiting> taken = lanes.takeOut(lane, isChosen);
    if (taken.isEmpty()) {
      return;
    }
    boolean takesHead = head.isSameAs(taken.get(0));
    surroundings.waitedForInput(
        Lane.inputWaitNanos(taken, lackingSinceNanos, nanos())
            + (takesHead ? Lane.inputWaitNanos(lane.waiting, lackingSinceNanos, nanos()) : 0));
    List<Waiting> refused = new ArrayList<>();
    try (StateView view = machine.briefView()) {
      for (Waiting each : taken) {
        if (isRepeat(view, each)) {
          lanes.add(each.asLookupIn(NO_USER));
        } else {
          refused.add(each);
        }
      }
    }
    if (!refused.isEmpty()) {
      Refusal behind = refusal.forThoseBehind();
      surroundings.sendBack(refused, head.isSameAs(refused.get(0)) ? refusal : behind, behind);
    }
  }

  /** A command pays for one fetch at most. */
  private void fetchWithinTier(Lane lane, String missing, long logTime) {
    Refusal refusal =
        lane.awaitingInputSinceNanos == 0 ? input.charge(missing, lane.waiting.element()) : null;
    if (refusal == null) {
      awaitInput(lane, missing, logTime);
    } else {
      sendBack(lane, refusal);
    }
  }

  /** An entry is no longer under way. */
  void ended(EntryInFlight entry) {
    entry.byLane().forEach((lane, operations) -> lanes.settled(lane, operations.size()));
  }

  /**
   * An entry of this node has been applied.
   *
   * @param deferred its commands that did not fit, which go into the next one
   */
  void measured(EntryInFlight entry, EntryResult result, RuleTimes times, List<Waiting> deferred) {
    cap.applied(entry.operations(), result.costs().each(), times, nanos());
    if (!deferred.isEmpty()) {
      lanes.takeBack(deferred, entry.operations().get(result.costs().fitting() - 1).laneName());
    }
  }

  /** The jar changes, and with it what commands cost. */
  void codeChanges() {
    cap.forget();
  }

  /** Any thread. */
  void applied(EntryResult result) {
    logTimeMillis.set(result.logTimeMillis());
    input.applied(result);
  }

  /** Leadership is over: all that waits, to be sent back; no input is awaited any more. */
  List<Waiting> takeAll() {
    input.forgetUnapplied();
    return lanes.takeAll();
  }

  @Override
  public long nanos() {
    return surroundings.nanos();
  }

  @Override
  public long stampMillis() {
    return surroundings.stampMillis();
  }

  @Override
  public <T> void whenFetched(CompletableFuture<T> fetch, BiConsumer<T, Throwable> then) {
    long askedInTerm = surroundings.termLed();
    fetch.whenComplete(
        (value, failure) ->
            surroundings.post(
                () -> {
                  if (surroundings.termLed() == askedInTerm) {
                    then.accept(value, failure);
                  }
                }));
  }

  @Override
  public void wake(String key) {
    lanes.wakeFirst(lanes.takeAwaitingInput(key));
  }

  @Override
  public void proceedWithout(String key, Consumer<EntryBuilder> reason) {
    List<Lane> waiting = lanes.takeAwaitingInput(key);
    waiting.forEach(lane -> lane.noInput = reason);
    lanes.wakeFirst(waiting);
  }

  @Override
  public void fail(
      String key, Refusal refusal, long retryWithinMillis, long logTime, boolean isOutage) {
    List<Lane> goOnWaiting = new ArrayList<>();
    for (Lane lane : lanes.takeAwaitingInput(key)) {
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(nanos() - lane.awaitingInputSinceNanos);
      if (waitedMillis < retryWithinMillis || mayDoWithout(lane, logTime)) {
        goOnWaiting.add(lane);
      } else {
        if (isOutage) {
          sendBackOthersWithoutInput(lane, refusal, logTimeAt(logTime));
        }
        sendBack(lane, refusal);
      }
    }
    lanes.wakeFirst(goOnWaiting);
  }

  /** Leaves the head, and the commands of its session, which go back with it. */
  private void sendBackOthersWithoutInput(Lane lane, Refusal refusal, long logTime) {
    Waiting head = lane.waiting.element();
    sendBackFrom(
        lane,
        each ->
            (head.session() == 0 ? !head.isSameAs(each) : each.session() != head.session())
                && missingFor(each, logTime) != null,
        refusal);
  }

  private void awaitInput(Lane lane, String key, long logTime) {
    lanes.awaitInput(lane, key, nanos());
    input.fetch(key, lane.waiting.element(), logTime);
  }

  private void sendBack(Lane lane, Refusal refusal) {
    endInputWait(lane);
    surroundings.sendBack(
        lanes.takeToSendBack(lane), refusal, Refusal.predecessorSentBack(refusal));
  }

  private void endInputWait(Lane lane) {
    if (lane.lackingInputSinceNanos != 0) {
      surroundings.waitedForInput(
          Lane.inputWaitNanos(lane.waiting, lane.lackingInputSinceNanos, nanos()));
    }
  }

  /**
   * A lane joins a fetch unchecked. It is checked now, or once its earlier commands are applied.
   */
  private boolean mayDoWithout(Lane lane, long logTime) {
    return lane.inFlight > 0 || !isWorthFetching(lane.waiting.element(), logTimeAt(logTime));
  }

  /** Input that cannot be had must not hide the first answer from a client that asks for it. */
  private boolean isWorthFetching(Waiting head, long logTime) {
    try (StateView view = machine.briefView()) {
      return !head.isAnsweredIn(view) && input.isWorthFetching(head.request(), view, logTime);
    }
  }
}
