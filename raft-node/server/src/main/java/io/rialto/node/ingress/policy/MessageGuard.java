package io.rialto.node.ingress.policy;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.ResultCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Ends a call whose message is too large or cannot be read, with a status that says why; no other
 * call notices. It sees messages before they are parsed.
 */
final class MessageGuard implements ServerInterceptor {

  /** With the marshallers that write a reply, and the largest request. */
  private record Method(MethodDescriptor<?, ?> typed, int bytesMax) {}

  private final Map<String, Method> methods = new HashMap<>();
  private final Refusals refusals;

  MessageGuard(ServiceDescriptor service, Refusals refusals) {
    this.refusals = refusals;
    for (MethodDescriptor<?, ?> method : service.getMethods()) {
      methods.put(
          method.getFullMethodName(), new Method(method, PolicyTable.of(method).requestBytesMax()));
    }
  }

  @Override
  @SuppressWarnings("unchecked")
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    GuardedCall guarded =
        new GuardedCall(
            (ServerCall<InputStream, InputStream>) call,
            methods.get(call.getMethodDescriptor().getFullMethodName()));
    return (ServerCall.Listener<Q>)
        guarded.start((ServerCallHandler<InputStream, InputStream>) next, headers);
  }

  private final class GuardedCall extends SimpleForwardingServerCall<InputStream, InputStream> {
    private final Method method;

    /** The leader may have refused a forwarded call before its request came. */
    private volatile boolean isClosed;

    GuardedCall(ServerCall<InputStream, InputStream> call, Method method) {
      super(call);
      this.method = method;
    }

    @Override
    public void close(Status status, Metadata trailers) {
      isClosed = true;
      super.close(status, trailers);
    }

    ServerCall.Listener<InputStream> start(
        ServerCallHandler<InputStream, InputStream> next, Metadata headers) {
      return new SimpleForwardingServerCallListener<>(next.startCall(this, headers)) {
        private boolean refused;

        @Override
        public void onMessage(InputStream message) {
          if (refused) {
            return;
          }
          try {
            InputStream measured = measured(message);
            int bytes = measured.available();
            if (bytes <= method.bytesMax()) {
              super.onMessage(measured);
            } else {
              refuse(() -> endAsTooLarge(bytes, message instanceof KnownLength));
            }
          } catch (IOException | StatusRuntimeException unreadable) {
            Status status = Status.INVALID_ARGUMENT.withDescription(description(unreadable));
            refuse(() -> close(status, new Metadata()));
          }
        }

        @Override
        public void onHalfClose() {
          if (!refused) {
            super.onHalfClose();
          }
        }

        private void refuse(Runnable end) {
          refused = true;
          // What the handler behind still sends goes nowhere.
          super.onCancel();
          if (!isClosed) {
            refusals.count(ResultCode.INVALID_ARGUMENT);
            end.run();
          }
        }
      };
    }

    /**
     * A message that came as it is lies in memory and knows its length; a compressed one has to be
     * read for that, and not beyond the limit: a few bytes may become many.
     */
    private InputStream measured(InputStream message) throws IOException {
      return message instanceof KnownLength
          ? message
          : new ByteArrayInputStream(message.readNBytes(method.bytesMax() + 1));
    }

    private void endAsTooLarge(int bytes, boolean isExact) {
      String fault =
          (isExact ? "a message of " + bytes + " bytes" : "a compressed message")
              + " is over the limit of "
              + method.bytesMax();
      Optional<InputStream> reply = replyOf(method.typed(), Refusal.invalid(fault));
      if (reply.isPresent()) {
        sendHeaders(new Metadata());
        sendMessage(reply.get());
      }
      close(
          reply.isPresent() ? Status.OK : Status.INVALID_ARGUMENT.withDescription(fault),
          new Metadata());
    }
  }

  private static <R> Optional<InputStream> replyOf(MethodDescriptor<?, R> method, Refusal refusal) {
    return Failures.answer(method, refusal).map(method::streamResponse);
  }

  private static String description(Exception unreadable) {
    Throwable cause = unreadable.getCause() == null ? unreadable : unreadable.getCause();
    return "the message cannot be read: " + cause.getMessage();
  }
}
