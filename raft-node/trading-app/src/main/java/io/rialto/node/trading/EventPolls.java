package io.rialto.node.trading;

import io.rialto.node.access.Identity;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.ingress.call.CallSlots;
import io.rialto.node.ingress.reads.ReadLimits;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.trading.EventCursor;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.trading.ResultCode;
import java.util.Iterator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds long polls for events until the audit log has something of their user, or their wait is
 * over. All share one look at the new entries, and a waiting poll has no thread and no view.
 *
 * <p>This only decides when a poll is answered, never with what: waking one early is harmless.
 * Thread-safe.
 */
final class EventPolls {
  /** How often a node with waiting polls looks for new events. */
  private static final int EVENT_LOOK_MILLIS = 50;

  /** Polls that one look answers, so that other reads find room. */
  private static final int EVENT_POLLS_WOKEN_MAX = 128;

  private static final Logger LOG = LoggerFactory.getLogger(EventPolls.class);
  private static final int USER_HASHES = 1 << 16;

  private record Poll(
      String user,
      EventCursor after,
      long dueNanos,
      Optional<Runnable> slot,
      CompletableFuture<Void> answered) {}

  private final ReplicatedMachine machine;
  private final CallSlots slots =
      new CallSlots(ReadLimits.EVENT_POLLS_MAX, ReadLimits.EVENT_POLLS_PER_USER_MAX);
  private final Queue<Poll> polls = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isLookScheduled = new AtomicBoolean();
  private volatile ScheduledExecutorService timer;

  // On the timer's thread: by hash, each user's latest entry between the two log indexes.
  private long[] latestIndexes;
  private long knownAfterIndex;
  private long knownUpToIndex;

  EventPolls(ReplicatedMachine machine) {
    this.machine = machine;
  }

  void start(ScheduledExecutorService oneThread) {
    timer = oneThread;
  }

  /** Beyond the limits a poll gets one look, and is refused if that finds nothing. */
  CompletableFuture<Void> whenDue(ListEventsRequest request, Identity asker) {
    Optional<EventCursor> after = EventCursor.parse(request.getAfter());
    if (timer == null
        || request.getWaitMillis() == 0
        || after.isEmpty()
        || asker.mayDump(request.getUser()) != null) {
      return CompletableFuture.completedFuture(null);
    }
    Poll poll =
        new Poll(
            request.getUser(),
            after.get(),
            System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(request.getWaitMillis()),
            slots.take(asker.isAdministrator() ? null : asker.caller().user()),
            new CompletableFuture<>());
    polls.add(poll);
    scheduleLook();
    return poll.answered;
  }

  /** Refuses those that wait, so that they move to another node. */
  void close() {
    timer = null;
    polls.forEach(
        poll ->
            poll.answered.completeExceptionally(
                new RefusedException(Refusal.unavailable("this node is stopping"))));
  }

  private void scheduleLook() {
    ScheduledExecutorService thread = timer;
    if (thread != null && !polls.isEmpty() && !isLookScheduled.getAndSet(true)) {
      try {
        thread.schedule(this::look, EVENT_LOOK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException stopping) {
        close();
      }
    }
  }

  private void look() {
    readNewEntries();
    int woken = 0;
    for (Iterator<Poll> all = polls.iterator(); all.hasNext() && woken < EVENT_POLLS_WOKEN_MAX; ) {
      Poll poll = all.next();
      if (isDue(poll)) {
        all.remove();
        poll.slot.ifPresent(Runnable::run);
        poll.answered.complete(null);
        woken++;
      } else if (poll.slot.isEmpty()) {
        all.remove();
        poll.answered.completeExceptionally(
            new RefusedException(
                new Refusal(
                    ResultCode.OVERLOADED,
                    "no new events, and too many wait for some",
                    ReadLimits.RETRY_EVENT_POLL_MILLIS,
                    null,
                    0)));
      }
    }
    isLookScheduled.set(false);
    scheduleLook();
  }

  private boolean isDue(Poll poll) {
    return poll.after.nextIndex() <= Math.max(knownAfterIndex, latestIndexes[hash(poll.user)])
        || System.nanoTime() - poll.dueNanos >= 0;
  }

  private void readNewEntries() {
    if (latestIndexes == null) {
      latestIndexes = new long[USER_HASHES];
    }
    try (StateView view = machine.view()) {
      long applied = view.applied().index();
      if (applied - knownUpToIndex > WatchLimits.WATCH_AT_ONCE_MAX
          || !AuditReader.behind(view, knownUpToIndex, WatchLimits.WATCH_AT_ONCE_MAX, this::note)) {
        knownAfterIndex = applied;
      }
      knownUpToIndex = applied;
    } catch (RuntimeException e) {
      // The polls meet the same fault at the end of their wait, and report it.
      LOG.debug("new events could not be looked for", e);
    }
  }

  private void note(AuditBlock block) {
    latestIndexes[hash("")] = block.index();
    block.users().forEach(user -> latestIndexes[hash(user)] = block.index());
  }

  private static int hash(String user) {
    return user.hashCode() & (USER_HASHES - 1);
  }
}
