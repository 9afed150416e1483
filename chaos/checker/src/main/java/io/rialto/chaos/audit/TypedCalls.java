package io.rialto.chaos.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.TextFormat;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.ResetAccountRequest;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.calls.TakeBackDepositRequest;
import io.rialto.proto.trading.MachineCall;
import java.util.List;
import java.util.Locale;

/** Decodes trading's typed calls (calls.proto). */
public final class TypedCalls {
  private static final List<Message> COMMANDS =
      List.of(
          PlaceOrderRequest.getDefaultInstance(),
          CancelOrderRequest.getDefaultInstance(),
          MakeTransferRequest.getDefaultInstance(),
          TakeBackDepositRequest.getDefaultInstance(),
          SetRulesRequest.getDefaultInstance(),
          ResetAccountRequest.getDefaultInstance(),
          SplitSymbolRequest.getDefaultInstance(),
          SettleSymbolRequest.getDefaultInstance(),
          HaltSymbolRequest.getDefaultInstance(),
          ResumeSymbolRequest.getDefaultInstance(),
          SetClosingPriceRequest.getDefaultInstance(),
          CorrectRankingRequest.getDefaultInstance());

  private TypedCalls() {}

  /** Whether it is a command whose rule the replay knows. */
  public static boolean isCommand(MachineCall call) {
    return COMMANDS.stream().anyMatch(type -> is(call, type));
  }

  public static boolean is(MachineCall call, Message type) {
    return call.getType().equals(type.getDescriptorForType().getFullName());
  }

  /**
   * With its symbol in upper case. Throws {@link IllegalArgumentException} if it is unknown or
   * malformed.
   */
  static Message request(MachineCall call) {
    for (Message type : COMMANDS) {
      if (is(call, type)) {
        Message request = parse(type.getParserForType(), call.getBody());
        return request instanceof PlaceOrderRequest order
            ? order.toBuilder().setSymbol(order.getSymbol().toUpperCase(Locale.ROOT)).build()
            : request;
      }
    }
    throw new IllegalArgumentException("the checker has no rule for " + call.getType());
  }

  /** Throws {@link IllegalArgumentException} if the message is malformed. */
  public static <M> M parse(Parser<M> parser, ByteString bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(
          "a typed call or its reply is malformed: " + e.getMessage(), e);
    }
  }

  /** As the replay has it: the audit log does not show which id an action's call was given. */
  public static Event withoutActionIds(Event event) {
    Event.Builder plain = event.toBuilder();
    if (event.hasAction()) {
      plain.getActionBuilder().clearId();
    }
    if (event.hasHalt()) {
      plain.getHaltBuilder().clearActionId();
    }
    return plain.build();
  }

  /** In one line, for people. */
  public static String shown(Message message) {
    return "{" + TextFormat.printer().emittingSingleLine(true).printToString(message).strip() + "}";
  }
}
