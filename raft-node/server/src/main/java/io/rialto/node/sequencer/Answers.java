package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * What is owed to callers: every operation that was accepted is answered once, and "nothing
 * happened" is said only when no other attempt of the same command can still apply.
 */
final class Answers {
  private final Consumer<List<Runnable>> responder;
  private final ExternalInput input;
  private final Attempts attempts = new Attempts();
  private final AtomicInteger owed = new AtomicInteger();
  private final Map<String, Integer> owedByCaller = new ConcurrentHashMap<>();
  private final LargeRequests large = new LargeRequests();
  private final AnswerFigures figures;

  /** Applied entries whose answers the responder has not begun to give. */
  private final AtomicInteger entriesQueued = new AtomicInteger();

  private final Runnable caughtUp;

  /**
   * @param caughtUp runs, on any thread, when {@link #isBehind} has ended
   */
  Answers(
      Consumer<List<Runnable>> responder,
      ExternalInput input,
      CallFigures calls,
      Runnable caughtUp) {
    this.figures = new AnswerFigures(calls);
    this.caughtUp = caughtUp;
    this.input = input;
    this.responder = responder;
  }

  /**
   * Takes the debt on. A user who is owed little is served however much others are. Any thread.
   *
   * @param sure whether the operations are of one who asks for little, and taken unless they are
   *     large
   * @return false if that is more than may be owed; then the operations are to be sent back
   */
  boolean owe(List<Waiting> operations, boolean sure) {
    boolean fits = true;
    for (Waiting operation : operations) {
      attempts.begin(operation.attempt());
      fits &=
          !operation.mayBeLarge() || large.add(operation.caller(), operation.command().getCall());
    }
    int owedToCaller = countByCaller(operations, 1);
    return (owed.addAndGet(operations.size()) <= SequencerLimits.COMMANDS_UNANSWERED_MAX
            || sure
            || owedToCaller <= SequencerLimits.STREAM_UNANSWERED_SURE)
        && fits;
  }

  /** Adds or subtracts the operations, a caller's run at once; returns the last caller's count. */
  private int countByCaller(List<Waiting> operations, int sign) {
    Integer count = null;
    int start = 0;
    for (int end = 1; end <= operations.size(); end++) {
      String caller = operations.get(start).caller();
      if (end == operations.size() || !operations.get(end).caller().equals(caller)) {
        count =
            owedByCaller.merge(
                caller, sign * (end - start), (had, more) -> had + more == 0 ? null : had + more);
        start = end;
      }
    }
    return count == null ? 0 : count;
  }

  /**
   * Answers an entry's operations with the machine's results.
   *
   * @param mayDefer whether commands that found the entry full can go into a later one
   * @return those commands, which are still owed an answer
   */
  List<Waiting> settle(List<Waiting> operations, EntryResult result, boolean mayDefer) {
    List<Waiting> deferred = new ArrayList<>();
    List<Waiting> answered = new ArrayList<>(operations.size());
    List<Runnable> answers = new ArrayList<>(operations.size());
    for (int i = 0; i < operations.size(); i++) {
      Waiting operation = operations.get(i);
      Result settled = result.results().get(i);
      boolean saysNothingHappened = settled.reply().outcome().number() / 1000 == 8;
      if (saysNothingHappened && mayDefer && i >= result.costs().fitting()) {
        deferred.add(operation);
        continue;
      }
      answered.add(operation);
      attempts.end(operation.attempt());
      if (saysNothingHappened && attempts.mayApply(operation.attempt())) {
        answers.add(refusal(operation, otherAttempt()));
      } else {
        answers.add(result(operation, settled));
      }
    }
    deliver(answered, answers, true);
    return deferred;
  }

  /** Whether so many results wait for the responder that further ones could fill the heap. */
  boolean isBehind() {
    return entriesQueued.get() >= SequencerLimits.ENTRIES_UNANSWERED_MAX;
  }

  /** Answers that nothing happened: {@code first} to the first, {@code behind} to the others. */
  void sendBack(List<Waiting> operations, Refusal first, Refusal behind) {
    operations.forEach(operation -> attempts.end(operation.attempt()));
    List<Runnable> answers = new ArrayList<>(operations.size());
    for (Waiting operation : operations) {
      Refusal refusal = answers.isEmpty() ? first : behind;
      Refusal given = attempts.mayApply(operation.attempt()) ? otherAttempt() : refusal;
      answers.add(refusal(operation, given));
    }
    deliver(operations, answers, false);
  }

  /** Answers that an entry, submitted in the term, may have been or may still be applied. */
  void leaveUnknown(List<Waiting> operations, long term, String why) {
    operations.forEach(operation -> attempts.endUnknown(operation.attempt(), term));
    Refusal unknown = Refusal.unknown("it was handed to the log: " + why);
    List<Runnable> answers = new ArrayList<>(operations.size());
    operations.forEach(operation -> answers.add(refusal(operation, unknown)));
    deliver(operations, answers, false);
  }

  /** An entry of this term has been applied here. Any thread. */
  void termApplied(long term) {
    attempts.termApplied(term);
  }

  private static Refusal otherAttempt() {
    return Refusal.unknown("another attempt of this command is in flight");
  }

  /** What was answered until now. Any thread. */
  AnswerFigures figures() {
    return figures;
  }

  private Runnable result(Waiting operation, Result settled) {
    figures.answered(operation, Replies.code(settled.reply().outcome()));
    figures.counts().answered(settled.reply(), input.fetchedMillis(settled.reply()));
    return () -> operation.replyTo().settled(settled);
  }

  private Runnable refusal(Waiting operation, Refusal refusal) {
    figures.answered(operation, refusal.code());
    return () -> operation.replyTo().refused(refusal);
  }

  private void deliver(List<Waiting> operations, List<Runnable> answers, boolean areResults) {
    owed.addAndGet(-answers.size());
    countByCaller(operations, -1);
    for (Waiting operation : operations) {
      if (operation.mayBeLarge()) {
        large.remove(operation.caller(), operation.command().getCall());
      }
    }
    if (!answers.isEmpty()) {
      answers.add(() -> figures.answered(operations));
      if (areResults) {
        entriesQueued.incrementAndGet();
        // First, so that no failure of an answer skips it.
        answers.add(0, this::entryBegun);
      }
      responder.accept(answers);
    }
  }

  private void entryBegun() {
    if (entriesQueued.getAndDecrement() == SequencerLimits.ENTRIES_UNANSWERED_MAX) {
      caughtUp.run();
    }
  }
}
