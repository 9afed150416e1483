package io.rialto.node.simulation;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.SecurityLevel;
import io.grpc.Status;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.ResolveRequest;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A gRPC call over the simulated network: unary, a batch, or the stream of commands. Messages
 * arrive in order while the connection carries them. Of those in flight when it does not, or when
 * the call ends, some are lost and some arrive, perhaps much later. A few requests and streams are
 * delayed for longer than their caller waits.
 */
final class SimulatedCall<Q, R> extends ClientCall<Q, R> {
  private final World world;
  private final SimulatedChannel channel;
  private final NodeService service;
  private final MethodDescriptor<Q, R> method;
  private final CallOptions options;
  private final Executor executor;

  private Listener<R> listener;
  private Metadata headers;
  private SimulatedChannel.Connection connection;

  /** A unary request that waits for the connection. */
  private Message unsent;

  /** As gRPC tells it to the node, which counts from the arrival. */
  private long timeoutNanos = Sequencer.NO_TIMEOUT;

  private long requestArrivalMicros;
  private long replyArrivalMicros;
  private int repliesOwed;
  private boolean halfClosed;
  private boolean ended;

  SimulatedCall(
      World world,
      SimulatedChannel channel,
      NodeService service,
      MethodDescriptor<Q, R> method,
      CallOptions options,
      Executor executor) {
    this.world = world;
    this.channel = channel;
    this.service = service;
    this.method = method;
    this.options = options;
    this.executor = executor;
  }

  @Override
  public void start(Listener<R> responseListener, Metadata requestHeaders) {
    listener = responseListener;
    headers = requestHeaders;
    if (options.getDeadline() != null) {
      long micros = Math.max(0, options.getDeadline().timeRemaining(TimeUnit.MICROSECONDS));
      world.time().after(micros, () -> end(Status.DEADLINE_EXCEEDED));
    }
    if (options.getCredentials() == null) {
      channel.attach(this);
    } else {
      options.getCredentials().applyRequestMetadata(new Request(), executor, new TokenApplier());
    }
  }

  void connected(SimulatedChannel.Connection established) {
    connection = established;
    if (unsent != null) {
      send(unsent);
    } else if (!isUnary()) {
      executor.execute(listener::onReady);
    }
  }

  /** A batch of calls counts as unary: it has one request. */
  private boolean isUnary() {
    return method.getType().clientSendsOneMessage();
  }

  @Override
  public boolean isReady() {
    return connection != null && !ended;
  }

  @Override
  public void request(int messages) {
    // The SDK always has room for the next reply.
  }

  @Override
  public void sendMessage(Q message) {
    Examiner.check(!halfClosed, "the SDK sends on a call that it has half-closed");
    repliesOwed += repliesTo(message);
    if (connection == null) {
      unsent = (Message) message;
    } else {
      send((Message) message);
    }
  }

  private static int repliesTo(Object request) {
    if (request instanceof CallBatch batch) {
      return batch.getCallsCount();
    }
    return request instanceof CommandBatch batch ? batch.getCommandsCount() : 1;
  }

  private void send(Message request) {
    for (ClientStreamTracer.Factory tracers : options.getStreamTracerFactories()) {
      tracers
          .newClientStreamTracer(ClientStreamTracer.StreamInfo.newBuilder().build(), headers)
          .outboundMessage(0);
    }
    if (options.getDeadline() != null) {
      timeoutNanos = options.getDeadline().timeRemaining(TimeUnit.NANOSECONDS);
    }
    long now = world.time().nowMicros();
    requestArrivalMicros = Math.max(requestArrivalMicros, now + requestDelay(request));
    world.time().after(requestArrivalMicros - now, () -> arrive(request));
  }

  private long requestDelay(Message request) {
    if (request instanceof ResolveRequest
        && !world.weather().faultsOver()
        && world.chance().percent(30)) {
      // A prompt resolve would cancel nearly every delayed command before it could do harm.
      return world.chance().between(1, 35_000) * VirtualTime.MILLIS;
    }
    if (world.weather().faultsOver() || !world.chance().percent(isUnary() ? 5 : 2)) {
      return latency();
    }
    if (!isUnary()) {
      world.met(Happening.STREAM_STALLED);
    }
    return world.chance().between(1, isUnary() ? 6_000 : 35_000) * VirtualTime.MILLIS;
  }

  private long latency() {
    return world.chance().between(100, 3_000);
  }

  private void arrive(Message request) {
    if (connection.carries() && !ended) {
      serve(request, this::reply);
    } else if (world.chance().percent(60)) {
      long millis = world.chance().between(1, world.chance().percent(50) ? 100 : 20_000);
      world.time().after(millis * VirtualTime.MILLIS, () -> arriveLate(request));
    }
  }

  private void arriveLate(Message request) {
    if (request instanceof CommandBatch) {
      world.met(Happening.LATE_ATTEMPT);
    }
    serve(request, reply -> {});
  }

  private void serve(Message request, Consumer<Message> answer) {
    service
        .node()
        .process
        .run(
            connection.incarnation(),
            () ->
                service.serve(
                    headers,
                    timeoutNanos,
                    request,
                    answer,
                    status -> carryBack(() -> end(status))));
  }

  @SuppressWarnings("unchecked") // The service answers each request with its method's reply.
  private void reply(Message reply) {
    carryBack(
        () -> {
          executor.execute(() -> listener.onMessage((R) reply));
          repliesOwed--;
          endIfAnswered();
        });
  }

  private void carryBack(Runnable arrival) {
    if (ended || !connection.carries()) {
      return;
    }
    long now = world.time().nowMicros();
    replyArrivalMicros = Math.max(replyArrivalMicros, now + latency());
    world
        .time()
        .after(
            replyArrivalMicros - now,
            () -> {
              if (!ended && connection.isIntact()) {
                arrival.run();
              }
            });
  }

  @Override
  public void halfClose() {
    halfClosed = true;
    endIfAnswered();
  }

  private void endIfAnswered() {
    if (halfClosed && repliesOwed == 0) {
      end(Status.OK);
    }
  }

  @Override
  public void cancel(String message, Throwable cause) {
    end(Status.CANCELLED.withDescription(message));
  }

  void end(Status status) {
    if (!ended) {
      ended = true;
      channel.detach(this);
      executor.execute(() -> listener.onClose(status, new Metadata()));
    }
  }

  /** The call waits for the SDK's login before it takes a connection. */
  private final class TokenApplier extends CallCredentials.MetadataApplier {
    @Override
    public void apply(Metadata token) {
      if (!ended) {
        headers.merge(token);
        channel.attach(SimulatedCall.this);
      }
    }

    @Override
    public void fail(Status status) {
      end(status);
    }
  }

  private final class Request extends CallCredentials.RequestInfo {
    @Override
    public CallOptions getCallOptions() {
      return options;
    }

    @Override
    public MethodDescriptor<?, ?> getMethodDescriptor() {
      return method;
    }

    @Override
    public SecurityLevel getSecurityLevel() {
      return SecurityLevel.NONE;
    }

    @Override
    public String getAuthority() {
      return channel.authority();
    }

    @Override
    public Attributes getTransportAttrs() {
      return Attributes.EMPTY;
    }
  }
}
