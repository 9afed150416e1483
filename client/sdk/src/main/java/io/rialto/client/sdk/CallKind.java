package io.rialto.client.sdk;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.MethodDescriptor;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryRequest;

/**
 * Calls that share a {@link CallQueue}. Those that can wait at a node, for a price or a change,
 * have their own, so that they delay no others.
 *
 * @param sentMax how many may be at the nodes at once
 */
record CallKind(String name, int sentMax) {
  static final CallKind ORDERS = new CallKind("orders", ClientLimits.COMMANDS_SENT_MAX);
  static final CallKind COMMANDS = new CallKind("commands", ClientLimits.COMMANDS_SENT_MAX);
  private static final CallKind WAITS = new CallKind("waits", ClientLimits.WAITS_SENT_MAX);

  /** A gateway's calls are those of many users, so a node's limits per user do not bound them. */
  static CallKind of(MethodDescriptor<?, ?> method, Object request, boolean isGateway) {
    if (request instanceof ExecuteRequest execute && !Readings.isCustom(execute.getCommand())) {
      return mayNeedPrice(execute.getCommand()) ? ORDERS : COMMANDS;
    }
    if (request instanceof QueryRequest query && waits(query)) {
      return WAITS;
    }
    return new CallKind(
        method.getFullMethodName(),
        isGateway ? ClientLimits.GATEWAY_CALLS_SENT_MAX : ClientLimits.CALLS_SENT_MAX);
  }

  private static boolean mayNeedPrice(Command command) {
    return !command.getSymbol().isEmpty()
        || command.getCall().getType().equals("rialto.calls.v1.PlaceOrderRequest");
  }

  private static boolean waits(QueryRequest query) {
    try {
      return query.getWaitMillis() > 0
          || (query.getCall().getType().equals("rialto.calls.v1.ListEventsRequest")
              && ListEventsRequest.parseFrom(query.getCall().getBody()).getWaitMillis() > 0);
    } catch (InvalidProtocolBufferException rejectedByTheNode) {
      return false;
    }
  }
}
