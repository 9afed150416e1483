package io.rialto.node.ingress.policy;

import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.machine.chassis.AnswerReader;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Verdict;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps a command for another user out of that user's lane, audit log and latest transactions, and
 * one beyond its caller's tier or the heap's room out of the log.
 *
 * <p>A user who had more rights may be repeating a command that was applied then. "Denied" would be
 * a wrong answer to that, as would "overloaded" to any repetition, so where a reply may be recorded
 * the log is asked for it. Likewise, a command that the jar in force finds invalid may have been
 * applied by an earlier jar. Thread-safe.
 */
public final class CommandGate {
  private final ReplicatedMachine machine;
  private final ApplicationAdapter adapter;
  private final Leaders leaders;
  private final Refusals refusals;
  private final CommandRates rates;
  private final HeapGate heap;

  public CommandGate(
      ReplicatedMachine machine,
      ApplicationAdapter adapter,
      Leaders leaders,
      Refusals refusals,
      HeapGate heap,
      NodeClock clock) {
    this.heap = heap;
    this.rates = new CommandRates(machine, clock);
    this.machine = machine;
    this.adapter = adapter;
    this.leaders = leaders;
    this.refusals = refusals;
  }

  /**
   * Makes a well-formed command of a stream an operation for the log, or refuses it.
   *
   * @param verdict the application's on the command
   * @param refuse told instead of {@code replyTo}, so that a batch's refusals leave together
   * @return null if it was refused
   */
  public Waiting admit(
      Identity identity,
      SessionCommand sent,
      Verdict verdict,
      ReplyTo replyTo,
      long arrivedNanos,
      Consumer<Refusal> refuse) {
    return switch (verdict) {
      case Request request -> pass(identity, sent, request, replyTo, arrivedNanos, refuse);
      case Refusal fault -> turnAway(identity, sent, fault, replyTo, refuse);
    };
  }

  /** The same for a command outside any session; {@code replyTo} is told of a refusal. */
  public Waiting admit(Identity identity, ExecuteRequest sent, Verdict verdict, ReplyTo replyTo) {
    return switch (verdict) {
      case Request request -> pass(identity, sent, request, replyTo);
      case Refusal fault -> turnAway(identity, sent, fault, replyTo);
    };
  }

  private Waiting pass(
      Identity identity,
      SessionCommand sent,
      Request request,
      ReplyTo replyTo,
      long arrivedNanos,
      Consumer<Refusal> refuse) {
    Caller caller = identity.caller();
    Refusal denial = denial(identity, sent.getCommand(), request, heap.refusal(sent, request));
    if (denial == null) {
      return Operations.sessionCommand(caller, sent, request, replyTo, arrivedNanos);
    }
    Refusal refusal =
        unlessAnswered(
            identity,
            denial,
            view ->
                AnswerReader.mayBeRecorded(
                    view, caller.user(), sent.getSession(), sent.getSequence()));
    if (refusal == null) {
      return Operations.replyLookup(caller, sent, request, new Lookup(identity, denial, replyTo));
    }
    refuse.accept(refusal);
    return null;
  }

  private Waiting pass(Identity identity, ExecuteRequest sent, Request request, ReplyTo replyTo) {
    Caller caller = identity.caller();
    Refusal denial = denial(identity, sent.getCommand(), request, heap.refusal(request));
    if (denial == null) {
      return Operations.requestCommand(caller, sent, request, replyTo);
    }
    Refusal refusal =
        unlessAnswered(
            identity,
            denial,
            view -> AnswerReader.isAnswered(view, caller.request(sent.getRequestId())));
    if (refusal == null) {
      return Operations.replyLookup(caller, sent, request, new Lookup(identity, denial, replyTo));
    }
    replyTo.refused(refusal);
    return null;
  }

  /**
   * For a command in which the application has found a fault. It is never executed.
   *
   * @return what looks for its recorded reply; null if it was refused
   */
  private Waiting turnAway(
      Identity identity,
      SessionCommand sent,
      Refusal fault,
      ReplyTo replyTo,
      Consumer<Refusal> refuse) {
    Refusal refusal =
        formerlyValid(sent.getCommand(), fault).isEmpty() ? fault : unlessWriter(identity);
    if (refusal == null) {
      return Operations.replyLookup(
          identity.caller(), sent, Request.NONE, new Lookup(identity, fault, replyTo));
    }
    refuse.accept(refusal);
    return null;
  }

  /** The same for a command outside any session; {@code replyTo} is told of a refusal. */
  private Waiting turnAway(Identity identity, ExecuteRequest sent, Refusal fault, ReplyTo replyTo) {
    Optional<MachineCommand> command = formerlyValid(sent.getCommand(), fault);
    Refusal refusal =
        command.isEmpty() || sent.getRequestId().isEmpty() ? fault : unlessWriter(identity);
    if (refusal == null) {
      Caller caller = identity.caller();
      return Operations.invalidRequest(
          caller,
          sent,
          fault,
          new StoredReply(
              machine, caller.request(sent.getRequestId()), command.orElseThrow(), replyTo));
    }
    replyTo.refused(refusal);
    return null;
  }

  private Optional<MachineCommand> formerlyValid(Command command, Refusal fault) {
    return fault.code() == ResultCode.INVALID_ARGUMENT
        ? adapter.formerlyValid(command)
        : Optional.empty();
  }

  private Refusal unlessWriter(Identity identity) {
    Refusal denial = identity.mayWrite();
    return denial == null ? null : unlessAnswered(identity, denial, view -> false);
  }

  private Refusal denial(Identity identity, Command command, Request request, Refusal noRoom) {
    Refusal outOfScope = KeyScopes.refusal(identity, request);
    Refusal denial = outOfScope == null ? identity.mayExecute(command) : outOfScope;
    if (denial != null) {
      return denial;
    }
    return noRoom == null ? rates.take(identity) : noRoom;
  }

  /** Null if the log has to be asked. Only the leader knows every reply. */
  private Refusal unlessAnswered(Identity identity, Refusal denial, Predicate<StateView> hasReply) {
    Refusal refusal = leaders.unlessLeading().orElse(denial);
    if (identity.mayWrite() == null) {
      try (StateView view = machine.briefView()) {
        if (hasReply.test(view)) {
          return null;
        }
      } catch (NotOpenException installing) {
        refusal = Refusal.unavailable(installing.getMessage());
      }
    }
    refusals.count(refusal.code());
    return refusal;
  }

  /**
   * A repeated DISPLAY_SUMMARY shows the account as it is now, which the caller may no longer see.
   */
  public static Result visibleTo(Identity identity, Result result) {
    return result.shown() instanceof Body.OfUser shown && identity.mayRead(shown.user()) != null
        ? new Result(result.reply(), result.duplicate(), null)
        : result;
  }

  private final class Lookup implements ReplyTo {
    private final Identity identity;
    private final Refusal denial;
    private final ReplyTo caller;

    Lookup(Identity identity, Refusal denial, ReplyTo caller) {
      this.identity = identity;
      this.denial = denial;
      this.caller = caller;
    }

    @Override
    public void settled(Result result) {
      if (result.reply().outcome() == Outcome.PREDECESSOR_MISSING) {
        refusals.count(denial.code());
        caller.refused(denial);
      } else {
        caller.settled(visibleTo(identity, result));
      }
    }

    @Override
    public void refused(Refusal refusal) {
      caller.refused(refusal);
    }
  }
}
