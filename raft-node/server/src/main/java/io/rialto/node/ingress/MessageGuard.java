package io.rialto.node.ingress;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.ops.Limits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Ends a call whose message is too large or cannot be read, with a status that says why; no other
 * call notices. It sees messages before they are parsed.
 */
final class MessageGuard implements ServerInterceptor {

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean refused;

      @Override
      public void onMessage(Q message) {
        if (refused) {
          return;
        }
        try {
          super.onMessage(within((InputStream) message));
        } catch (StatusRuntimeException unreadable) {
          refuse(
              unreadable.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                  ? unreadable.getStatus()
                  : Status.INVALID_ARGUMENT.withDescription(description(unreadable)));
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }

      private void refuse(Status status) {
        refused = true;
        // What the handler behind still sends goes nowhere.
        super.onCancel();
        call.close(status, new Metadata());
      }
    };
  }

  /**
   * The message, if it is not too large. One that came as it is lies in memory and knows its
   * length; a compressed one has to be read for that, and not beyond the limit: a few bytes may
   * become many.
   */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  private static <Q> Q within(InputStream message) {
    try {
      if (message instanceof KnownLength) {
        requireWithin(message.available(), "a message of " + message.available() + " bytes");
        return (Q) message;
      }
      byte[] read = message.readNBytes(Limits.MESSAGE_BYTES_MAX + 1);
      requireWithin(read.length, "a compressed message");
      return (Q) new ByteArrayInputStream(read);
    } catch (IOException e) {
      throw Status.INVALID_ARGUMENT.withCause(e).asRuntimeException();
    }
  }

  private static void requireWithin(int bytes, String what) {
    if (bytes > Limits.MESSAGE_BYTES_MAX) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(what + " is over the limit of " + Limits.MESSAGE_BYTES_MAX)
          .asRuntimeException();
    }
  }

  private static String description(StatusRuntimeException unreadable) {
    Throwable cause = unreadable.getCause();
    return "the message cannot be read: "
        + (cause == null ? unreadable.getStatus().getDescription() : cause.getMessage());
  }
}
