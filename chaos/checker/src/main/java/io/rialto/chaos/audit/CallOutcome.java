package io.rialto.chaos.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.ActionReply;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.HaltReply;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;

/**
 * What the reply to a typed call must say.
 *
 * @param reason a reason or the name of a result code; empty if the call is done
 * @param body null if the reply has none
 * @param order the one in the body; else null
 */
record CallOutcome(
    String reason, Message body, ReplayedCommand.Shortage shortage, ReplayedTrigger order) {
  static CallOutcome refused(String reason) {
    return new CallOutcome(reason, null, null, null);
  }

  static CallOutcome done(Message body) {
    return new CallOutcome("", body, null, null);
  }

  static CallOutcome of(String reason, ReplayedTrigger order, ReplayedCommand.Shortage shortage) {
    return new CallOutcome(
        reason, OrderReply.newBuilder().setOrder(order.order).build(), shortage, order);
  }

  /** The name of the result code, with which an errorEvent begins; empty if the call is done. */
  String rule() {
    if (isLackOfQuote(reason)) {
      return ResultCode.NO_VALID_QUOTE.name();
    }
    return reason.isEmpty() || ResultCode.getDescriptor().findValueByName(reason) != null
        ? reason
        : ResultCode.RULE_FAILED.name();
  }

  /** The price source's own reason, if it gave one, stands for NO_VALID_QUOTE. */
  static boolean isLackOfQuote(String reason) {
    return reason.equals(ResultCode.NO_VALID_QUOTE.name())
        || RejectionDetail.getDescriptor().findValueByName(reason) != null;
  }

  boolean matches(Reply reply) {
    return reply.getCode().name().equals(reason.isEmpty() ? "OK" : rule())
        && (rule().equals(reason) || reply.getReason().equals(reason))
        && isBody(reply.getBody());
  }

  private boolean isBody(ByteString bytes) {
    if (body instanceof OrderReply wanted) {
      return wanted
          .getOrder()
          .equals(order.aligned(TypedCalls.parse(OrderReply.parser(), bytes).getOrder()));
    }
    if (body instanceof HaltReply wanted) {
      return wanted
          .getHalt()
          .equals(
              TypedCalls.parse(HaltReply.parser(), bytes).getHalt().toBuilder()
                  .clearActionId()
                  .build());
    }
    if (body instanceof ClosingPrice wanted) {
      return wanted.equals(
          TypedCalls.parse(ClosingPrice.parser(), bytes).toBuilder()
              .clearProblem()
              .clearDoubt()
              .build());
    }
    if (body instanceof Closing wanted) {
      // The rest is judged as a read of the closing.
      Closing shown = TypedCalls.parse(Closing.parser(), bytes);
      return shown.getFinal() && shown.getTimeMillis() == wanted.getTimeMillis();
    }
    if (body instanceof ActionReply wanted) {
      return wanted
          .getAction()
          .equals(asBegun(TypedCalls.parse(ActionReply.parser(), bytes).getAction()));
    }
    return bytes.equals(body == null ? ByteString.EMPTY : body.toByteString());
  }

  /** The log shows neither an action's id at its call, nor its warning, nor when each one ends. */
  private static Action asBegun(Action shown) {
    Action.Builder action =
        shown.toBuilder()
            .clearId()
            .clearHoldings()
            .clearOrders()
            .clearCappedHoldings()
            .clearBoughtAfterMove();
    return (shown.getStatus().equals("completed")
            ? action.setStatus("running").clearEndedMillis()
            : action)
        .build();
  }

  String describe() {
    return (reason.isEmpty() ? "OK" : reason) + (body == null ? "" : " " + TypedCalls.shown(body));
  }
}
