package io.rialto.client.sdk;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Counts the replies of reads against a budget, from their first bytes on the network until their
 * continuations have run, and cancels a call whose reply does not fit. Flow control cannot bound
 * them: each of a thousand calls has a window of its own.
 *
 * @param afterResults runs a task after the continuations of the results so far
 */
record ArrivingReplies(ReplyBudget budget, Executor afterResults) implements ClientInterceptor {

  private static final Set<String> COUNTED = Set.of("Query", "Summary", "Run");
  private static final Status REFUSED = Status.CANCELLED.withDescription(ReplyBudget.REFUSAL);

  /** Whether a call ended because its reply did not fit. */
  static boolean isRefusal(Status status) {
    return status.equals(REFUSED);
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return COUNTED.contains(method.getBareMethodName())
        ? new Count(budget).<Q, R>start(method, options, next, afterResults)
        : next.newCall(method, options);
  }

  /** One call's bytes. The network thread adds to them, and the loop takes from them. */
  private static final class Count extends ClientStreamTracer {
    private final ReplyBudget budget;
    private volatile ClientCall<?, ?> call;
    private volatile boolean isRefused;

    // Guarded by this.
    private final Queue<Long> complete = new ArrayDeque<>(1);
    private long arrivingBytes;
    private long acquiredBytes;
    private boolean isClosed;

    Count(ReplyBudget budget) {
      this.budget = budget;
    }

    <Q, R> ClientCall<Q, R> start(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next, Executor afterResults) {
      Factory tracer =
          new Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(StreamInfo info, Metadata headers) {
              return Count.this;
            }
          };
      ClientCall<Q, R> traced = next.newCall(method, options.withStreamTracerFactory(tracer));
      call = traced;
      boolean isUnary = method.getType().serverSendsOneMessage();
      return new SimpleForwardingClientCall<>(traced) {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
          super.start(releasing(listener, isUnary, afterResults), headers);
        }
      };
    }

    /** A unary call's result is delivered when the call closes. */
    private <R> ClientCall.Listener<R> releasing(
        ClientCall.Listener<R> listener, boolean isUnary, Executor afterResults) {
      return new SimpleForwardingClientCallListener<>(listener) {
        @Override
        public void onMessage(R message) {
          if (!isRefused) {
            super.onMessage(message);
            release(isUnary ? 0 : takeOldest());
          }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
          super.onClose(isRefused ? REFUSED : status, trailers);
          release(takeAll());
        }

        private void release(long bytes) {
          if (bytes > 0) {
            afterResults.execute(() -> budget.release(bytes));
          }
        }
      };
    }

    @Override
    public void inboundWireSize(long bytes) {
      if (!tryAdd(bytes)) {
        isRefused = true;
        // At once, or all other calls that are receiving would find the budget used up too.
        budget.release(takeAll());
        call.cancel(ReplyBudget.REFUSAL, null);
      }
    }

    private synchronized boolean tryAdd(long bytes) {
      arrivingBytes += bytes;
      if (isClosed || arrivingBytes <= ReplyBudget.SMALL_BYTES) {
        return true;
      }
      boolean fits = budget.tryAcquire(arrivingBytes - acquiredBytes);
      acquiredBytes = fits ? arrivingBytes : acquiredBytes;
      return fits;
    }

    @Override
    public synchronized void inboundMessageRead(int sequence, long wireBytes, long plainBytes) {
      complete.add(acquiredBytes);
      arrivingBytes = 0;
      acquiredBytes = 0;
    }

    private synchronized long takeOldest() {
      return complete.isEmpty() ? 0 : complete.remove();
    }

    private synchronized long takeAll() {
      long bytes = acquiredBytes;
      while (!complete.isEmpty()) {
        bytes += complete.remove();
      }
      acquiredBytes = 0;
      isClosed = true;
      return bytes;
    }
  }
}
