package io.rialto.client.sdk;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The connections to one node. A call beyond a connection's streams would wait inside gRPC while
 * its timeout runs, so it gets another connection. Thread-safe.
 */
final class NodeConnections extends Channel {
  private record Connection(ManagedChannel channel, AtomicInteger calls) {}

  /** The methods whose calls go on at another node if their connection is dropped. */
  private static final Set<String> REPEATABLE =
      Set.of(
          "Execute",
          "Run",
          "Stream",
          "Resolve",
          "OpenSession",
          "Summary",
          "Query",
          "Watch",
          "DumpLog",
          "PriceHistory",
          "Status",
          "WhoAmI",
          "LogIn",
          "LogInWithCertificate");

  private final AtomicInteger unrepeatable = new AtomicInteger();
  private final Supplier<ManagedChannel> connect;
  private final LongSupplier nanoTime;
  private final List<Connection> connections = new ArrayList<>();
  private volatile long heardNanos;

  /** How open calls end; null until {@link #close}. */
  private volatile Status closure;

  NodeConnections(Supplier<ManagedChannel> connect, LongSupplier nanoTime) {
    this.connect = connect;
    this.nanoTime = nanoTime;
    heardNanos = nanoTime.getAsLong();
    connections.add(open());
  }

  /** When the latest reply to any call came. */
  long heardNanos() {
    return heardNanos;
  }

  boolean areAllCallsRepeatable() {
    return unrepeatable.get() == 0;
  }

  @Override
  public synchronized String authority() {
    return connections.get(0).channel().authority();
  }

  @Override
  public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
    Connection connection = withRoom();
    int weight = REPEATABLE.contains(method.getBareMethodName()) ? 0 : 1;
    return new SimpleForwardingClientCall<>(connection.channel().newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        connection.calls().incrementAndGet();
        unrepeatable.addAndGet(weight);
        Runnable ended =
            () -> {
              connection.calls().decrementAndGet();
              unrepeatable.addAndGet(-weight);
            };
        super.start(counted(ended, listener), headers);
      }
    };
  }

  private <R> ClientCall.Listener<R> counted(Runnable ended, ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onMessage(R message) {
        heardNanos = nanoTime.getAsLong();
        super.onMessage(message);
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        ended.run();
        boolean isCutOff = closure != null && status.getCode() == Status.Code.UNAVAILABLE;
        super.onClose(isCutOff ? closure : status, trailers);
      }
    };
  }

  /**
   * A channel that failed to connect is replaced: gRPC would hold new calls back for up to two
   * minutes, and the client paces its attempts itself.
   */
  private synchronized Connection withRoom() {
    if (closure != null) {
      return connections.get(0);
    }
    int place = 0;
    while (place < Math.min(connections.size(), ClientLimits.NODE_CONNECTIONS_MAX - 1)
        && connections.get(place).calls().get() >= ClientLimits.CONNECTION_CALLS_MAX) {
      place++;
    }
    if (place == connections.size()) {
      connections.add(open());
    } else if (connections.get(place).channel().getState(false)
        == ConnectivityState.TRANSIENT_FAILURE) {
      connections.set(place, open()).channel().shutdown();
    }
    return connections.get(place);
  }

  private Connection open() {
    return new Connection(connect.get(), new AtomicInteger());
  }

  /** Ends the open calls with this status. */
  synchronized void close(Status status) {
    closure = status;
    connections.forEach(connection -> connection.channel().shutdownNow());
  }
}
