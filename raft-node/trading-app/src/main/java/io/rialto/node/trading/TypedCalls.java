package io.rialto.node.trading;

import com.google.protobuf.Message;
import io.rialto.node.access.Identity;
import io.rialto.node.application.AskedQuery;
import io.rialto.node.application.Prefetched;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.CallRules;
import io.rialto.node.machine.trading.DeclaredCall;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.Verdict;
import io.rialto.node.trading.market.MarketFeed;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Admits trading's typed commands to the log, and answers its typed queries. Any thread. */
record TypedCalls(
    ReplicatedMachine machine,
    CallRules rules,
    EventPolls polls,
    Semaphore archiveReaders,
    Rankings rankings,
    QuoteInput prices,
    MarketQueries market) {
  /**
   * Pages of events that are read from the archive at a time; fewer than there are query threads.
   */
  private static final int EVENT_ARCHIVE_READERS_MAX = 1;

  /** The queries that wait for an event or for the quote proxy before they run. */
  private static final Set<String> WAITING_TYPES =
      Set.of(
          ListEventsRequest.getDescriptor().getFullName(),
          ListCompaniesRequest.getDescriptor().getFullName(),
          GetPriceSeriesRequest.getDescriptor().getFullName());

  TypedCalls(ReplicatedMachine machine, CallRules rules, QuoteInput prices, MarketFeed feed) {
    this(
        machine,
        rules,
        new EventPolls(machine),
        new Semaphore(EVENT_ARCHIVE_READERS_MAX),
        new Rankings(machine::view),
        prices,
        new MarketQueries(machine, feed));
  }

  /** Fails with a {@link Refusal} if a query that may wait is malformed. */
  CompletableFuture<Prefetched> whenDue(MachineCall call, Identity asker) {
    if (!WAITING_TYPES.contains(call.getType())) {
      return CompletableFuture.completedFuture(Prefetched.NOTHING);
    }
    try {
      Message request = parse(rules.query(call.getType()), call);
      return request instanceof ListEventsRequest poll
          ? polls.whenDue(poll, asker).thenApply(due -> Prefetched.NOTHING)
          : market.prefetch(request);
    } catch (IllegalArgumentException malformed) {
      return CompletableFuture.failedFuture(
          new RefusedException(Refusal.invalid(malformed.getMessage())));
    }
  }

  /** A command's permission is checked in the log. */
  Verdict admit(Command command, Identity sender) {
    MachineCall call = command.getCall();
    try {
      TypedCommand<?> parsed = TypedCommand.parse(rules.command(call.getType()), command);
      Refusal refusal = unlessUpgraded(call, parsed.feature());
      if (refusal != null) {
        return refusal;
      }
      // The search reads every name, so it is not for those whom the log denies anyway.
      return parsed.actsOnAnySymbol() && sender.isAdministrator()
          ? parsed.withNamesake(market.namedBy(parsed.symbol()))
          : parsed;
    } catch (IllegalArgumentException malformed) {
      return Refusal.invalid(malformed.getMessage());
    } catch (NotOpenException installing) {
      return Refusal.unavailable(installing.getMessage());
    }
  }

  /** Throws {@link IllegalArgumentException} if the query is malformed. */
  QueryReply.Builder query(AskedQuery query) {
    Answer answer = answer(rules.query(query.call().getType()), query);
    if (answer.outcome() == Outcome.OVERLOADED) {
      Reads.require(Refusal.overloaded(answer.message()));
    }
    QueryReply.Builder reply = Replies.envelope(answer);
    return answer.body() instanceof CallReply own
        ? reply.setBody(own.bytes()).setReason(own.reason())
        : reply;
  }

  private <Q extends Message> Answer answer(DeclaredCall<Q> declared, AskedQuery query) {
    MachineCall call = query.call();
    Identity asker = query.asker();
    Q request = parse(declared, call);
    Optional<String> owner = declared.ownerOf(request);
    Reads.require(owner.flatMap(CommandShape::checkUser).map(Refusal::invalid).orElse(null));
    Reads.require(
        declared.isForAdministrators()
            ? asker.mayReadAsAdministrator()
            : owner.map(asker::mayRead).orElse(null));
    Feature feature = declared.feature(request);
    Reads.require(unlessUpgraded(call, feature));
    // The view may be from just before an upgrade.
    Reads.require(
        feature.isIn(query.view()) ? null : Refusal.overloaded("the cluster is being upgraded"));
    return declared.answer(
        request,
        new CallerView(
            query, archiveReaders, rankings, prices, market, machine.leadership().leading()));
  }

  /** Throws {@link IllegalArgumentException} if the call is malformed. */
  static <Q extends Message> Q parse(DeclaredCall<Q> declared, MachineCall call) {
    Optional<String> fault = MachineCalls.checkSize(call, ShapeLimits.CALL_BYTES_MAX);
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
    if (!call.getSignature().isEmpty()) {
      throw new IllegalArgumentException(call.getType() + " takes no signature");
    }
    return declared.parse(call.getBody());
  }

  /**
   * No rejection, because this node may lag behind an upgrade after which the call was applied.
   * UNAVAILABLE would send the client to another node, with all of its commands.
   */
  private Refusal unlessUpgraded(MachineCall call, Feature feature) {
    try {
      Standing state = machine.standing();
      if (state.applied().index() == 0) {
        return Refusal.unavailable("this node has no state yet");
      }
      return state.has(feature)
          ? null
          : Refusal.needsUpgrade(
              call.getType()
                  + " needs storage format "
                  + feature.firstFormat()
                  + (feature.isIn(Chassis.NEWEST_FORM)
                      ? ": run `rialto cluster upgrade`"
                      : ", which is in development (docs/operating/upgrade.md)"));
    } catch (NotOpenException installing) {
      return Refusal.unavailable(installing.getMessage());
    }
  }
}
