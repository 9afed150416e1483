package io.rialto.chaos.audit;

import com.google.protobuf.Message;
import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.TakeBackDepositRequest;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferReply;
import io.rialto.proto.shape.SymbolSpelling;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Every order, transfer and action of the log by its id and its client id. A client id may be
 * applied again only after its retention; the log does not show how much later it is deleted. Not
 * thread-safe.
 */
public final class ClientIds {
  private record Key(String user, boolean isOrder, String clientId) {
    static Key of(String user, Message request) {
      if (request instanceof Action action) {
        return new Key("", false, action.getClientId());
      }
      return request instanceof PlaceOrderRequest order
          ? new Key(user, true, order.getClientId())
          : new Key(user, false, ((MakeTransferRequest) request).getClientId());
    }
  }

  /** The order is null for a transfer or an action. */
  private record Use(Message request, long millis, CallOutcome first, ReplayedTrigger order) {
    long endedMillis() {
      if (order == null) {
        return millis;
      }
      return order.order.getEndedMillis() == 0 ? Long.MAX_VALUE : order.order.getEndedMillis();
    }

    boolean showsPendingCancel(Reply reply) {
      return order.canceling != null
          && reply.getLogTimeMillis() >= order.canceling.getCancelRequestedMillis()
          && reply.getLogTimeMillis() <= endedMillis()
          && new CallOutcome(
                  "", OrderReply.newBuilder().setOrder(order.canceling).build(), null, order)
              .matches(reply);
    }

    /** Within the millisecond in which an order ends, either state passes. */
    boolean isShownBy(Reply reply) {
      long at = reply.getLogTimeMillis();
      if (order == null) {
        return at >= millis && first.matches(reply);
      }
      long changedMillis =
          order.canceling == null ? endedMillis() : order.canceling.getCancelRequestedMillis();
      return (at >= millis && at <= changedMillis && first.matches(reply))
          || showsPendingCancel(reply)
          || (at >= endedMillis() && CallOutcome.of(first.reason(), order, null).matches(reply));
    }
  }

  private final Findings findings;
  private final Map<Key, List<Use>> uses = new HashMap<>();
  private final Map<String, Use> byId = new HashMap<>();

  /** By the id of a deposit. */
  private final Map<String, Long> takenBackMillis = new HashMap<>();

  private long retentionMillisMin = ReplayedSettings.DEFAULTS.getClientIdRetentionMillis();

  ClientIds(Findings findings) {
    this.findings = findings;
  }

  void retainFor(long millis) {
    retentionMillisMin = Math.min(retentionMillisMin, millis);
  }

  void bind(AuditEvent.UserCommand command, String id, CallOutcome outcome, ReplayedTrigger order) {
    Use use =
        new Use(
            ReplayedActions.content(command.user(), command.typed().request()),
            command.timestampMillis(),
            outcome,
            order);
    Key key = Key.of(command.user(), use.request);
    List<Use> earlier = uses.computeIfAbsent(key, any -> new ArrayList<>(1));
    if (earlier.stream().anyMatch(each -> !mayBeDeleted(each, use.millis))) {
      findings.add(
          Kind.DUPLICATED,
          command.number(),
          "user " + key.user + ": the client id " + key.clientId + " is applied again, as " + id);
    }
    earlier.add(use);
    if (!(use.request instanceof Action) && byId.put(id, use) != null) {
      findings.add(Kind.EVENT, command.number(), "the id " + id + " is assigned twice");
    }
  }

  private boolean mayBeDeleted(Use use, long millis) {
    return millis - retentionMillisMin >= use.endedMillis();
  }

  /** Of an id that was given out. */
  boolean mayBeDeleted(String id, long millis) {
    return mayBeDeleted(byId.get(id), millis);
  }

  /** As it is now; null if the user never had a completed deposit of this id. */
  Transfer deposit(String user, String id) {
    Use use = byId.get(id);
    if (use == null || !(use.first.body() instanceof TransferReply reply)) {
      return null;
    }
    Transfer made = reply.getTransfer();
    return made.getUser().equals(user)
            && made.getType().equals("deposit")
            && made.getReason().isEmpty()
        ? made.toBuilder().setTakenBack(takenBackMillis.containsKey(id)).build()
        : null;
  }

  void takeBack(String id, long millis) {
    takenBackMillis.put(id, millis);
  }

  private boolean showsTakenBack(String user, String id, Reply reply) {
    Transfer deposit = deposit(user, id);
    return deposit != null
        && reply.getLogTimeMillis() >= takenBackMillis.getOrDefault(id, Long.MAX_VALUE)
        && CallOutcome.done(TransferReply.newBuilder().setTransfer(deposit).build()).matches(reply);
  }

  /** Within the millisecond in which a deposit is taken back, either state passes. */
  private boolean isShown(Use use, Reply reply) {
    if (!(use.first.body() instanceof TransferReply first)) {
      return use.isShownBy(reply);
    }
    String id = first.getTransfer().getId();
    return showsTakenBack(first.getTransfer().getUser(), id, reply)
        || (reply.getLogTimeMillis() <= takenBackMillis.getOrDefault(id, Long.MAX_VALUE)
            && use.isShownBy(reply));
  }

  /** Null if the user never had an order of this id. */
  ReplayedTrigger order(String user, String id) {
    Use use = byId.get(id);
    return use != null && use.order != null && use.order.order.getUser().equals(user)
        ? use.order
        : null;
  }

  /** An event of the feed with the replay's end time of its order, if its own is possible. */
  public Event aligned(Event event) {
    ReplayedTrigger order = order(event.getUser(), event.getOrder().getId());
    return order == null
        ? event
        : event.toBuilder().setOrder(order.aligned(event.getOrder())).build();
  }

  /** Whether the call is a cancel that may find its order deleted, and need not. */
  boolean isDoubtful(AuditEvent.UserCommand command) {
    return command.typed().request() instanceof CancelOrderRequest cancel
        && byId.containsKey(cancel.getId())
        && mayBeDeleted(byId.get(cancel.getId()), command.timestampMillis());
  }

  /** Whether other content had the request's client id by that log time. */
  boolean isTaken(String user, Message request, long millis) {
    return uses(user, request)
        .anyMatch(use -> use.millis <= millis && !use.request.equals(request));
  }

  private Stream<Use> uses(String user, Message request) {
    return uses.getOrDefault(Key.of(user, request), List.of()).stream();
  }

  /**
   * Whether the log explains the reply to a call that has changed nothing: a repeat, or other
   * content under a used client id. To be asked after the whole log.
   */
  public boolean explains(Command sent, Reply reply) {
    Message request = ReplayedActions.content(sent.getUser(), TypedCalls.request(sent.getCall()));
    if (request instanceof SetRulesRequest
        || request instanceof HaltSymbolRequest
        || request instanceof ResumeSymbolRequest
        || request instanceof SetClosingPriceRequest
        || request instanceof CorrectRankingRequest) {
      return false;
    }
    if (request instanceof TakeBackDepositRequest takeBack) {
      return showsTakenBack(sent.getUser(), takeBack.getId(), reply);
    }
    if (request instanceof CancelOrderRequest cancel) {
      ReplayedTrigger order = order(sent.getUser(), cancel.getId());
      if (order != null && byId.get(cancel.getId()).showsPendingCancel(reply)) {
        return true;
      }
      return order != null
          && order.order.getStatus().equals("canceled")
          && order.order.getEndedMillis() <= reply.getLogTimeMillis()
          && CallOutcome.of("", order, null).matches(reply);
    }
    return reply.getCode() == ResultCode.SEQUENCE_REUSED
        ? isTaken(sent.getUser(), request, reply.getLogTimeMillis())
        : uses(sent.getUser(), request)
            .anyMatch(
                use ->
                    inAnySpelling(use.request).equals(inAnySpelling(request))
                        && isShown(use, reply));
  }

  private static Message inAnySpelling(Message request) {
    return request instanceof PlaceOrderRequest order
        ? order.toBuilder().setSymbol(SymbolSpelling.canonical(order.getSymbol())).build()
        : request;
  }
}
