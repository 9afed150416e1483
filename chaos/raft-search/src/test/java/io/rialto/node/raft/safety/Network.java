package io.rialto.node.raft.safety;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerStreamTracer;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * The outermost interceptor of each node's Raft port. It shows every message to the {@link
 * Invariants}, and delays, drops and duplicates messages and resets streams. Each stream stays in
 * order, and no stream waits for another.
 */
final class Network {
  private static final int DELAY_MILLIS_MAX = 120;
  private static final String PROBE =
      RaftServerProtocolServiceGrpc.getReadIndexMethod().getFullMethodName();

  private final Trace trace;
  private final Invariants invariants;
  private final Random random;
  private final Executor threads;
  private final Set<List<String>> cuts = ConcurrentHashMap.newKeySet();
  private volatile Set<String> side = Set.of();
  private final Set<String> isolated = ConcurrentHashMap.newKeySet();
  private volatile Watcher watcher = (id, request) -> request;
  private volatile double faultRate;
  private volatile boolean losesAcknowledgements;

  /** Sees each request just before a node does, on the node's thread. */
  interface Watcher {
    /** Returns what to deliver: the request, a beginning of it, or null for nothing. */
    Object arrives(String id, Object request);
  }

  Network(Trace trace, Invariants invariants, Random random, Executor threads) {
    this.trace = trace;
    this.invariants = invariants;
    this.random = random;
    this.threads = threads;
  }

  /** The probability of each kind of fault, per message. */
  void setFaultRate(double rate) {
    faultRate = rate;
  }

  void cut(String from, String to) {
    cuts.add(List.of(from, to));
  }

  /** Separates these nodes from all others, and ends every other partition. */
  void split(Set<String> nodes) {
    trace.add("the network separates " + new TreeSet<>(nodes) + " from the others");
    side = Set.copyOf(nodes);
    cuts.clear();
  }

  boolean isCut(String from, String to) {
    return side.contains(from) != side.contains(to)
        || cuts.contains(List.of(from, to))
        || isolated.contains(from)
        || isolated.contains(to);
  }

  /** Cuts a process off from all others, whatever partitions come and go. */
  void isolate(String id) {
    trace.add(id + " is isolated");
    isolated.add(id);
  }

  void reconnect(String id) {
    if (isolated.remove(id)) {
      trace.add(id + " is reconnected");
    }
  }

  void watch(Watcher next) {
    watcher = next;
  }

  /** Resets a stream instead of answering its entries. Heartbeats pass. */
  void loseAcknowledgements() {
    losesAcknowledgements = true;
  }

  void heal() {
    losesAcknowledgements = false;
    side = Set.of();
    cuts.clear();
  }

  boolean strikes() {
    return random.nextDouble() < faultRate;
  }

  private void delay() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(DELAY_MILLIS_MAX)));
  }

  /** For one run of a node, which says nothing more once it has crashed or halted. */
  GrpcServices.Customizer portOf(String id, BooleanSupplier isAlive) {
    ServerInterceptor port =
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return new Link<>(id, isAlive, call, next, true).listener();
          }
        };
    // A node answers the probes of its peers before any interceptor of the test sees them.
    ServerStreamTracer.Factory probes =
        new ServerStreamTracer.Factory() {
          @Override
          public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            if (isolated.contains(id) && method.equals(PROBE)) {
              throw Status.UNAVAILABLE.withDescription("injected reset").asRuntimeException();
            }
            return new ServerStreamTracer() {};
          }
        };
    return (builder, types) -> builder.intercept(port).addStreamTracerFactory(probes);
  }

  /** One direction of a stream. Without a delay it keeps the node's own choice of thread. */
  private final class Lane {
    private final Executor queue = MoreExecutors.newSequentialExecutor(threads);
    private final AtomicInteger queued = new AtomicInteger();

    void pass(Runnable event) {
      boolean isDelayed = strikes();
      if (!isDelayed && queued.get() == 0) {
        event.run();
        return;
      }
      queued.incrementAndGet();
      queue.execute(
          () -> {
            try {
              if (isDelayed) {
                delay();
              }
              event.run();
            } finally {
              queued.decrementAndGet();
            }
          });
    }
  }

  /** One stream. After a reset the node still gets the requests that had arrived. */
  private final class Link<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final String id;
    private final BooleanSupplier isAlive;
    private final ServerCallHandler<Q, R> handler;
    private final Lane inbound = new Lane();
    private final Lane outbound = new Lane();
    private final Queue<Q> unanswered = new ConcurrentLinkedQueue<>();
    private boolean isConnected;

    Link(
        String id,
        BooleanSupplier isAlive,
        ServerCall<Q, R> call,
        ServerCallHandler<Q, R> handler,
        boolean isConnected) {
      super(call);
      this.id = id;
      this.isAlive = isAlive;
      this.handler = handler;
      this.isConnected = isConnected;
    }

    ServerCall.Listener<Q> listener() {
      ServerCall.Listener<Q> node = handler.startCall(this, new Metadata());
      return new ServerCall.Listener<>() {
        @Override
        public void onMessage(Q request) {
          if (strikes()) {
            threads.execute(() -> duplicate(request));
          }
          inbound.pass(() -> deliver(request, node));
        }

        @Override
        public void onHalfClose() {
          inbound.pass(node::onHalfClose);
        }

        @Override
        public void onCancel() {
          inbound.pass(node::onCancel);
        }

        @Override
        public void onComplete() {
          inbound.pass(node::onComplete);
        }
      };
    }

    /** On a new stream, whose replies only the invariants see. */
    private void duplicate(Q request) {
      if (random.nextBoolean()) {
        delay();
      }
      ServerCall.Listener<Q> copy = new Link<>(id, isAlive, delegate(), handler, false).listener();
      copy.onMessage(request);
      if (getMethodDescriptor().getType().clientSendsOneMessage()) {
        copy.onHalfClose();
      }
      trace.add(id + " got a duplicate");
    }

    private void deliver(Q sent, ServerCall.Listener<Q> node) {
      boolean isLost = !isAlive.getAsBoolean() || isCut(invariants.sender(sent), id) || strikes();
      @SuppressWarnings("unchecked")
      Q request = isLost ? null : (Q) watcher.arrives(id, sent);
      if (request == null) {
        reset();
        return;
      }
      trace.add(id + " gets " + Messages.describe(request));
      invariants.request(id, request);
      unanswered.add(request);
      node.onMessage(request);
    }

    @Override
    public void sendMessage(R reply) {
      Q request =
          unanswered.stream()
              .filter(each -> Messages.answers(reply, each))
              .findFirst()
              .orElseThrow();
      unanswered.remove(request);
      synchronized (invariants) {
        if (!isAlive.getAsBoolean()) {
          reset();
          return;
        }
        trace.add(id + " says " + Messages.describe(reply) + " to " + Messages.describe(request));
        invariants.reply(id, request, reply);
      }
      boolean isLost =
          losesAcknowledgements
              && reply instanceof AppendEntriesReplyProto append
              && !append.getIsHearbeat();
      if (isCut(id, invariants.sender(request)) || isLost || strikes()) {
        reset();
      } else if (!(reply instanceof AppendEntriesReplyProto && strikes())) {
        outbound.pass(() -> ifConnected(() -> super.sendMessage(reply)));
      }
    }

    @Override
    public void sendHeaders(Metadata headers) {
      ifConnected(() -> super.sendHeaders(headers));
    }

    @Override
    public void close(Status status, Metadata trailers) {
      outbound.pass(() -> disconnect(status, trailers));
    }

    private void reset() {
      disconnect(Status.UNAVAILABLE.withDescription("injected reset"), new Metadata());
    }

    private synchronized void disconnect(Status status, Metadata trailers) {
      ifConnected(() -> super.close(status, trailers));
      isConnected = false;
    }

    private synchronized void ifConnected(Runnable action) {
      if (isConnected) {
        action.run();
      }
    }
  }
}
