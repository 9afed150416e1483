package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.raft.NotReplicatedException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.RuleTimes;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells all who had a part in an entry of this node that it was applied, or has failed. Used by the
 * sequencer's thread.
 */
final class EntryOutcomes {
  private static final Logger LOG = LoggerFactory.getLogger(Sequencer.class);

  private final ReplicatedMachine machine;
  private final HostedMachine blueprint;
  private final ExternalInput input;
  private final Leaders leaders;
  private final LeaderState leader;
  private final EntryAssembly assembly;
  private final Answers answers;
  private final Pace pace;
  private final List<EntryContributor> contributors;

  private volatile long operationsApplied;
  private long operationsSeen;

  EntryOutcomes(
      ReplicatedMachine machine,
      ExternalInput input,
      Leaders leaders,
      LeaderState leader,
      EntryAssembly assembly,
      Answers answers,
      Pace pace,
      List<EntryContributor> contributors) {
    this.machine = machine;
    this.blueprint = machine.blueprint();
    this.input = input;
    this.leaders = leaders;
    this.leader = leader;
    this.assembly = assembly;
    this.answers = answers;
    this.pace = pace;
    this.contributors = contributors;
  }

  void applied(EntryInFlight entry, EntryResult result) {
    RuleTimes times = blueprint.ruleTimes(result.index());
    pace.applied(result.index(), Pace.weight(entry.operations().size(), times.totalNanos()));
    operationsApplied = pace.operations();
    input.settled(entry.number());
    boolean mayDefer = leader.takesCommands() && entry.term() == leader.term();
    assembly.measured(entry, result, times, answers.settle(entry.operations(), result, mayDefer));
    contributors.forEach(each -> each.applied(result));
    entry.barriers().forEach(barrier -> barrier.complete(null));
  }

  /** Callers hear that nothing happened only if the entry can never be applied. */
  void failed(EntryInFlight entry, Throwable failure) {
    input.forgetSubmitted();
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof NotReplicatedException) {
      LOG.debug(
          "entry {} of term {} was not confirmed: {}",
          entry.number(),
          entry.term(),
          cause.getMessage());
    } else {
      LOG.error("entry {} of term {} failed unforeseen", entry.number(), entry.term(), cause);
    }
    Refusal retry =
        machine.leadership().leading()
            ? Refusal.unavailable("the log did not take it: " + cause.getMessage())
            : Refusal.notLeader(leaders.hint());
    if (cause instanceof NotReplicatedException e && !e.mayStillApply()) {
      answers.sendBack(entry.operations(), retry, retry);
    } else {
      answers.leaveUnknown(entry.operations(), entry.term(), cause.getMessage());
    }
    Barriers.fail(entry.barriers(), retry);
    leader.entryFailed(retry);
  }

  /** As {@link Sequencer#isBusy}. */
  boolean isBusy() {
    long now = operationsApplied;
    boolean busy = now - operationsSeen >= SequencerLimits.PACE_BUSY_OPERATIONS;
    operationsSeen = now;
    return busy;
  }
}
