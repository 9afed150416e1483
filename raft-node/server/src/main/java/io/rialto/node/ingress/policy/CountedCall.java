package io.rialto.node.ingress.policy;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.rialto.node.ingress.call.Backlog;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * A call whose replies count towards its connection's {@link Backlog} until they have left. gRPC
 * tells that in two ways: {@code onComplete} comes once the socket has taken the trailers, and a
 * stream is ready while less than {@link #READY_BYTES} are queued. An open stream that is ready
 * counts as empty.
 */
public final class CountedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  /** For a whole server whose services send {@link UnparsedMessages}; a batch is one call. */
  public static final ServerInterceptor INTERCEPTOR =
      new ServerInterceptor() {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
          CountedCall<Q, R> counted = new CountedCall<>(call);
          return counted.new Events(next.startCall(counted, headers));
        }
      };

  private static final int READY_BYTES = 32 * 1024;

  /** About what a call takes beside its replies. It counts once the call has lost its slot. */
  private static final int OVERHEAD_BYTES = 2 * 1024;

  private final Backlog backlog;
  private final boolean isUnary;
  private final boolean isWatch;

  // Guarded by this.
  private long uncountedBytes;
  private boolean isOver;

  private CountedCall(ServerCall<Q, R> call) {
    super(call);
    backlog = Backlog.of(call);
    isUnary = call.getMethodDescriptor().getType().serverSendsOneMessage();
    isWatch =
        call.getMethodDescriptor()
            .getFullMethodName()
            .equals(TradingGrpc.getWatchMethod().getFullMethodName());
  }

  /** No event tells a watch that there is room again: it has to ask. */
  @Override
  public boolean isReady() {
    return super.isReady()
        && (!isWatch || backlog.hasRoomBelow(IngressLimits.UNSENT_READ_BYTES_MAX));
  }

  @Override
  public void sendMessage(R reply) {
    int bytes = size(reply);
    // The sender may have seen that the stream is ready before the event arrives.
    removeIfDrained();
    super.sendMessage(reply);
    synchronized (this) {
      if (isUnary) {
        uncountedBytes += bytes;
      } else if (super.isReady()) {
        uncountedBytes = Math.min(uncountedBytes + bytes, READY_BYTES);
      } else {
        count(bytes);
      }
    }
  }

  @Override
  public void close(Status status, Metadata trailers) {
    synchronized (this) {
      count(uncountedBytes + OVERHEAD_BYTES);
    }
    super.close(status, trailers);
  }

  private synchronized void removeIfDrained() {
    if (!isUnary && super.isReady()) {
      backlog.remove(this);
    }
  }

  private void count(long bytes) {
    if (!isOver) {
      backlog.add(this, bytes);
    }
  }

  private static int size(Object reply) {
    try {
      return ((InputStream) reply).available();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Events extends SimpleForwardingServerCallListener<Q> {
    Events(ServerCall.Listener<Q> service) {
      super(service);
    }

    @Override
    public void onReady() {
      removeIfDrained();
      super.onReady();
    }

    @Override
    public void onComplete() {
      end();
      backlog.remove(CountedCall.this);
      super.onComplete();
    }

    @Override
    public void onCancel() {
      end();
      backlog.removeWhenFlushed(CountedCall.this);
      super.onCancel();
    }

    private void end() {
      synchronized (CountedCall.this) {
        isOver = true;
      }
    }
  }
}
