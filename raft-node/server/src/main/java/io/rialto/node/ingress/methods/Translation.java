package io.rialto.node.ingress.methods;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.MethodOptions.IdempotencyLevel;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.grpc.Context;
import io.grpc.Deadline;
import io.rialto.node.access.Identity;
import io.rialto.node.application.DeclaredService;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.util.Optional;

/**
 * Puts one call's request and headers into the envelope. The request's bytes are passed on without
 * being parsed; only an empty client id or user is filled in. What is malformed throws {@link
 * IllegalArgumentException} with words for the caller. One thread at a time.
 */
final class Translation {
  private static final String NO_ACCOUNT =
      "name the account in the header " + RequestHeaders.USER.name() + ", or log in";

  private final DeclaredService service;
  private final MethodDescriptor method;
  private final RequestHeaders headers;
  private final Deadline deadline = Context.current().getDeadline();

  // Written before the envelope's call gets its request, and read with its reply.
  private volatile Identity caller;
  private volatile boolean lacksAccount;
  private volatile String requestId = "";

  /** To be made in the context of the call. */
  Translation(DeclaredService service, MethodDescriptor method, RequestHeaders headers) {
    this.service = service;
    this.method = method;
    this.headers = headers;
  }

  MethodDescriptor method() {
    return method;
  }

  RequestHeaders headers() {
    return headers;
  }

  /** Null if the call has none. */
  Deadline deadline() {
    return deadline;
  }

  /** The envelope's call has found out who calls. That happens before the request is read. */
  void authenticated(Identity identity) {
    if (caller == null) {
      caller = identity;
    }
  }

  /** Empty if the caller has not logged in. */
  String login() {
    return caller.caller().user();
  }

  boolean isCommand() {
    return method.getOptions().getIdempotencyLevel() != IdempotencyLevel.NO_SIDE_EFFECTS;
  }

  /**
   * The key of a command that takes a client id and has none becomes that id, which lasts longer
   * than a request id. Otherwise it becomes the request id that an HTTP gateway makes of it.
   */
  ExecuteRequest command(ByteString request) {
    String account = headers.namedUser().orElseGet(this::login);
    Optional<String> key = headers.idempotencyKey();
    Optional<FieldDescriptor> clientId = service.clientIdField(method);
    ByteString body = request;
    if (clientId.isPresent() && isEmpty(clientId.get(), request)) {
      body = with(clientId.get(), key.orElseThrow(() -> needsId("its client_id or ")), request);
    } else if (clientId.isEmpty() || key.isPresent()) {
      requestId = RequestIds.ofKey(account, key.orElseThrow(() -> needsId("")));
    }
    MachineCall.Builder call =
        call(body).setSignedAtMillis(headers.signedAtMillis()).setSignature(headers.signature());
    long sentMillis = headers.sentMillis();
    lacksAccount = account.isEmpty();
    return ExecuteRequest.newBuilder()
        .setRequestId(requestId)
        .setSentMillis(sentMillis)
        .setCommand(Command.newBuilder().setUser(account).setCall(call))
        .build();
  }

  private IllegalArgumentException needsId(String alternative) {
    return new IllegalArgumentException(
        method.getName()
            + " needs "
            + alternative
            + "the header "
            + RequestHeaders.IDEMPOTENCY_KEY.name()
            + ", such as a UUID, because gRPC may repeat a call by itself");
  }

  QueryRequest query(ByteString request) {
    return query(call(withUser(request)).build(), headers.waitMillis());
  }

  QueryRequest query(MachineCall call, int waitMillis) {
    return QueryRequest.newBuilder()
        .setCall(call)
        .setConsistency(headers.consistency())
        .setMinLogIndex(headers.minLogIndex())
        .setWaitMillis(waitMillis)
        .build();
  }

  DeclaredService.Feed feed(ByteString request) {
    return service.feed(method, withUser(request));
  }

  private ByteString withUser(ByteString query) {
    Optional<FieldDescriptor> field = service.userField(method);
    if (field.isEmpty() || !isEmpty(field.get(), query)) {
      return query;
    }
    boolean isNeeded = service.readsOwnAccount(method, caller.isAdministrator());
    String user = headers.namedUser().orElse(isNeeded ? login() : "");
    lacksAccount = isNeeded && user.isEmpty();
    return user.isEmpty() ? query : with(field.get(), user, query);
  }

  private MachineCall.Builder call(ByteString body) {
    return MachineCall.newBuilder().setType(method.getInputType().getFullName()).setBody(body);
  }

  /**
   * The reply in the caller's terms. A call without an account is sent on all the same, so that a
   * caller who has to log in is told that first.
   */
  Reply explained(Reply reply) {
    if (reply.getCode() == ResultCode.INVALID_ARGUMENT && lacksAccount) {
      return reply.toBuilder().setMessage(NO_ACCOUNT).build();
    }
    if (reply.getCode() == ResultCode.SEQUENCE_REUSED && !requestId.isEmpty()) {
      String key = RequestHeaders.IDEMPOTENCY_KEY.name() + " " + headers.idempotencyKey().get();
      return reply.toBuilder()
          .setMessage(reply.getMessage().replace("request id " + requestId, key))
          .build();
    }
    return reply;
  }

  private static boolean isEmpty(FieldDescriptor string, ByteString message) {
    CodedInputStream fields = message.newCodedInput();
    boolean isEmpty = true;
    try {
      for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
        if (WireFormat.getTagFieldNumber(tag) == string.getNumber()
            && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
          isEmpty = fields.readBytes().isEmpty();
        } else {
          fields.skipField(tag);
        }
      }
    } catch (IOException malformed) {
      throw new IllegalArgumentException(
          "the message cannot be read: " + malformed.getMessage(), malformed);
    }
    return isEmpty;
  }

  /** Appends the field, since its last occurrence counts. */
  private static ByteString with(FieldDescriptor string, String value, ByteString message) {
    UnknownFieldSet.Field field =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.copyFromUtf8(value))
            .build();
    return message.concat(
        UnknownFieldSet.newBuilder().addField(string.getNumber(), field).build().toByteString());
  }
}
