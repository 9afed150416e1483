package io.rialto.node.ingress.auth;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.sequencer.ChangeAttempt;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.shape.AdministrativeChanges;
import io.rialto.proto.shape.AdministrativeChanges.Repeat;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the request id and the timestamp of one of the {@link AdministrativeChanges}. They reach
 * the sequencer with {@link Authentication#caller}, so a service does nothing about them.
 */
public record ChangeHeaders(Refusals refusals) implements ServerInterceptor {
  /** Those that a follower passes on to the leader. */
  public static final Set<Metadata.Key<?>> KEYS =
      Set.of(AdministrativeChanges.REQUEST_ID, AdministrativeChanges.SENT_MILLIS);

  /** The digest is stored, and would let a reader of the log try passwords quickly. */
  private static final Set<String> SECRET_FIELDS =
      Set.of("password", "old_password", "new_password", "code");

  private static final Pattern MILLIS = Pattern.compile("[0-9]{1,18}");
  private static final Context.Key<ChangeAttempt> ATTEMPT =
      Context.keyWithDefault("rialto-change", ChangeAttempt.NONE);

  /** Of the call whose handler is running. */
  static ChangeAttempt attempt() {
    return ATTEMPT.get();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> service) {
    Optional<Repeat> repeat = AdministrativeChanges.of(call.getMethodDescriptor());
    if (repeat.isEmpty()) {
      return service.startCall(call, headers);
    }
    String id = Objects.requireNonNullElse(headers.get(AdministrativeChanges.REQUEST_ID), "");
    String sent = Objects.requireNonNullElse(headers.get(AdministrativeChanges.SENT_MILLIS), "0");
    Refusal fault =
        MILLIS.matcher(sent).matches()
            ? Operations.requestIdFault(id)
            : Refusal.invalid("rialto-sent-millis must be a whole number of at most 18 digits");
    if (fault != null) {
      return refusals.refuse(call, fault);
    }
    return new SimpleForwardingServerCallListener<>(service.startCall(call, headers)) {
      private long digest;

      @Override
      public void onMessage(Q request) {
        digest = digest(call.getMethodDescriptor().getFullMethodName(), (Message) request);
        super.onMessage(request);
      }

      // gRPC runs a unary method's handler now.
      @Override
      public void onHalfClose() {
        ChangeAttempt attempt =
            new ChangeAttempt(id, digest, Long.parseLong(sent), repeat.get().losesSecret());
        Context.current().withValue(ATTEMPT, attempt).run(super::onHalfClose);
      }
    };
  }

  static long digest(String method, Message request) {
    Message.Builder open = request.toBuilder();
    request.getAllFields().keySet().stream()
        .filter(field -> SECRET_FIELDS.contains(field.getName()))
        .forEach(open::clearField);
    String text = method + " " + HexFormat.of().formatHex(open.build().toByteArray());
    String hash = Token.sha256(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.fromHexDigitsToLong(hash, 0, 2 * Long.BYTES);
  }
}
