package io.rialto.client.sdk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.trading.Command;
import java.util.Optional;

/** Learns a call's reply type from its parser, where the request's file does not declare it. */
final class ReplyTypes {
  private ReplyTypes() {}

  static Command command(String user, Message request, Parser<?> parser) {
    return of(request, parser)
        .map(reply -> Commands.call(user, request, reply))
        .orElseGet(() -> Commands.call(user, request));
  }

  static TypedQuery query(Message request, Parser<?> parser) {
    return of(request, parser)
        .map(reply -> TypedQuery.of(request, reply))
        .orElseGet(() -> TypedQuery.of(request));
  }

  private static Optional<Descriptor> of(Message request, Parser<?> parser) {
    return SchemaFingerprint.replyTo(request.getDescriptorForType()).or(() -> typeOf(parser));
  }

  /** Empty for a parser of something else than a full message. */
  private static Optional<Descriptor> typeOf(Parser<?> parser) {
    try {
      return parser.parsePartialFrom(ByteString.EMPTY) instanceof Message empty
          ? Optional.of(empty.getDescriptorForType())
          : Optional.empty();
    } catch (InvalidProtocolBufferException notOfAMessage) {
      return Optional.empty();
    }
  }
}
