package io.rialto.client.sdk;

import com.google.protobuf.MessageLite;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What every part of a client shares: its loop, the channels to the nodes, and what is known of the
 * leader.
 */
final class Wires {

  static final long NANOS_PER_MILLI = 1_000_000L;

  private final Scheduler scheduler;
  private final Deadline.Ticker clock;
  private final ClusterClock clusterClock;
  private final RequestRetention requestRetention;
  private final Loop loop;
  private final Pace pace;
  private final Identity identity;
  private final Channels channels;
  private final EndpointRing ring;
  private final Routes routes;

  /** By endpoint. Loop only. */
  private final Map<String, CallBatcher> batchers;

  private final Map<String, SilenceWatch> silenceWatches;
  private final Map<String, LeaderStability> stabilities;
  private final Map<CallKind, CallQueue> queues;
  private final Throttles throttles;

  /** Shown with calls instead of the identity; null in a client's own wires. */
  private final String token;

  /** Null unless the calls are relayed: see {@link GatewayClient#relay}. */
  private final BooleanSupplier hasCallerLeft;

  /** Synchronized: after the loop's end its tasks run on the callers' threads. */
  private final Set<Runnable> endings;

  private final AtomicBoolean closed;
  private final AcceptedCommands accepted;

  /**
   * On the system's clock, threads and network.
   *
   * @throws IllegalArgumentException if the nodes' CA certificate cannot be read
   */
  Wires(ClientOptions options, ReadPreference reads) {
    this(options, reads, new NettyTransport(options.tls()));
  }

  Wires(ClientOptions options, ReadPreference reads, Transport transport) {
    this(options, new ThreadScheduler(), transport, () -> ThreadLocalRandom.current().nextLong());
    new MemberWatch(this, reads == ReadPreference.READ_REPLICAS).start();
  }

  /** Without a {@link MemberWatch}, whose timer never rests: who wants one starts it. */
  Wires(ClientOptions options, Scheduler scheduler, Transport transport, RandomGenerator random) {
    this.scheduler = scheduler;
    this.clock = scheduler.clock();
    this.clusterClock = new ClusterClock(scheduler);
    this.requestRetention = new RequestRetention(scheduler);
    this.loop = new Loop(scheduler);
    this.pace = Pace.standard(random);
    this.identity = new Identity(options, this);
    this.channels = new Channels(transport, loop, options, identity, clock::nanoTime);
    this.ring = new EndpointRing(options.endpoints(), pace, clock::nanoTime);
    this.routes = new Routes(this);
    this.batchers = new HashMap<>();
    this.silenceWatches = new HashMap<>();
    this.stabilities = new HashMap<>();
    this.queues = new HashMap<>();
    this.throttles = new Throttles();
    this.endings = Collections.synchronizedSet(new LinkedHashSet<>());
    this.closed = new AtomicBoolean();
    this.accepted = new AcceptedCommands();
    this.token = null;
    this.hasCallerLeft = null;
  }

  /** The same wires, whose calls show a token instead of the client's identity. */
  Wires(Wires shared, String token) {
    this(shared, token, shared.hasCallerLeft);
  }

  Wires(Wires shared, String token, BooleanSupplier hasCallerLeft) {
    this.hasCallerLeft = hasCallerLeft;
    this.scheduler = shared.scheduler;
    this.clock = shared.clock;
    this.clusterClock = shared.clusterClock;
    this.requestRetention = shared.requestRetention;
    this.loop = shared.loop;
    this.pace = shared.pace;
    this.identity = shared.identity;
    this.channels = shared.channels;
    this.ring = shared.ring;
    this.routes = shared.routes;
    this.batchers = shared.batchers;
    this.silenceWatches = shared.silenceWatches;
    this.stabilities = shared.stabilities;
    this.queues = shared.queues;
    this.throttles = shared.throttles;
    this.endings = shared.endings;
    this.closed = shared.closed;
    this.accepted = shared.accepted;
    this.token = token;
  }

  /** See {@link RialtoClient#connectFailFast}. */
  static Wires failFast(ClientOptions options) {
    return new Wires(
        options, ReadPreference.VOTERS, new NettyTransport(options.tls()).diagnosing(false));
  }

  /** For calls that say who makes them. */
  Channel channelTo(String endpoint) {
    if (token == null) {
      return channels.to(endpoint);
    }
    Channel anonymous = channels.anonymousTo(endpoint);
    return token.isEmpty()
        ? anonymous
        : ClientInterceptors.intercept(
            anonymous, MetadataUtils.newAttachHeadersInterceptor(Identity.header(token)));
  }

  /** On the loop. The batcher outlives this caller, so it keeps nothing of it. */
  CallBatcher batcherTo(String endpoint) {
    return batchers.computeIfAbsent(
        endpoint, first -> new CallBatcher(new Wires(this, "", null), endpoint));
  }

  /** The same for a node's watch. */
  SilenceWatch silenceOf(String endpoint) {
    return silenceWatches.computeIfAbsent(
        endpoint, first -> new SilenceWatch(new Wires(this, "", null), endpoint));
  }

  /** The same for what is known of a node's leader. */
  LeaderStability stabilityOf(String endpoint) {
    return stabilities.computeIfAbsent(
        endpoint, first -> new LeaderStability(new Wires(this, "", null), endpoint));
  }

  /** The same for a queue. */
  CallQueue queueOf(CallKind kind) {
    return queues.computeIfAbsent(
        kind, first -> new CallQueue(new Wires(this, "", null), kind.sentMax()));
  }

  /**
   * Sets how many trading commands may be at the nodes. There is no room for more while they are
   * forwarded, or travel without batches, which would use up the connections. On the loop.
   */
  void setRoomAtLeader(boolean hasRoom) {
    int slots = hasRoom ? ClientLimits.COMMANDS_SENT_TO_LEADER_MAX : ClientLimits.COMMANDS_SENT_MAX;
    queueOf(CallKind.ORDERS).resize(slots);
    queueOf(CallKind.COMMANDS).resize(slots);
  }

  /** The token of a call that is sent now; null if it must wait for a login. On the loop. */
  String token() {
    return isGateway() ? token : identity.token();
  }

  Throttles throttles() {
    return throttles;
  }

  /** Tells apart the callers that have rate limits of their own. */
  String login() {
    return isGateway() ? token : "";
  }

  /** Whether each call brings its caller's token. */
  boolean isGateway() {
    return token != null;
  }

  Scheduler scheduler() {
    return scheduler;
  }

  ClusterClock clusterClock() {
    return clusterClock;
  }

  RequestRetention requestRetention() {
    return requestRetention;
  }

  Loop loop() {
    return loop;
  }

  Pace pace() {
    return pace;
  }

  /** Who makes the calls. */
  Identity identity() {
    return identity;
  }

  Channels channels() {
    return channels;
  }

  EndpointRing ring() {
    return ring;
  }

  Routes routes() {
    return routes;
  }

  /** The monotonic clock, in nanoseconds. */
  long now() {
    return clock.nanoTime();
  }

  Deadline deadlineAfter(long millis) {
    return Deadline.after(millis, TimeUnit.MILLISECONDS, clock);
  }

  boolean isRelay() {
    return hasCallerLeft != null;
  }

  boolean hasCallerLeft() {
    return isRelay() && hasCallerLeft.getAsBoolean();
  }

  boolean isClosed() {
    return closed.get();
  }

  AcceptedCommands accepted() {
    return accepted;
  }

  /** What to run when the client closes before a call has ended. Loop only. */
  void whenClosed(Runnable ending) {
    endings.add(ending);
  }

  void forget(Runnable ending) {
    endings.remove(ending);
  }

  /** Ends all calls; the connections stand until {@link #disconnect}. On the loop. */
  void close() {
    closed.set(true);
    accepted.abandon();
    List.copyOf(endings).forEach(Runnable::run);
  }

  /** Ends all calls, the connections and the loop. Any thread. */
  void shutDown() {
    loop.execute(
        () -> {
          close();
          disconnect();
          loop.shutdown();
        });
  }

  void disconnect() {
    channels.close();
  }

  /**
   * Sends a call that has one answer, again for as long as that helps. Any thread.
   *
   * @param deadlineNanos from now on
   * @param whenDone told of the end, on the loop
   */
  <Q, R> void call(
      MethodDescriptor<Q, R> method,
      Supplier<Q> request,
      RetryingCall.Reading<R> reading,
      long deadlineNanos,
      Consumer<RetryingCall.Ending<R>> whenDone) {
    RetryingCall<Q, R> call =
        new RetryingCall<>(
            this, method, request, reading, now() + deadlineNanos, this::isClosed, whenDone);
    loop.execute(call::start);
  }

  /** As {@link #call}, for a change: a client that is closing finishes it, or does not send it. */
  <Q, R> void command(
      MethodDescriptor<Q, R> method,
      Supplier<Q> request,
      RetryingCall.Reading<R> reading,
      long deadlineNanos,
      Consumer<RetryingCall.Ending<R>> whenDone) {
    if (accepted.accept(deadlineNanos / NANOS_PER_MILLI)) {
      call(method, request, reading, deadlineNanos, whenDone.andThen(ending -> accepted.ended()));
    } else {
      RetryingCall.Ending<R> unsent =
          new RetryingCall.Ending<>(null, false, false, 0, FailedAttempts.CLOSED);
      loop.execute(() -> whenDone.accept(unsent));
    }
  }

  /** Why no node would take a request; a node's own refusal would look like a passing failure. */
  static Optional<String> sizeFault(Object request) {
    int bytes = request instanceof MessageLite message ? message.getSerializedSize() : 0;
    return bytes <= ClientLimits.REQUEST_BYTES_MAX
        ? Optional.empty()
        : Optional.of(
            "a request of "
                + bytes
                + " bytes is over the limit of "
                + ClientLimits.REQUEST_BYTES_MAX
                + "; it was not sent");
  }

  /** Whether another attempt may fare better than one that ended with the status. */
  static boolean isPassing(Status status) {
    return switch (status.getCode()) {
      case UNAVAILABLE,
          DEADLINE_EXCEEDED,
          RESOURCE_EXHAUSTED,
          ABORTED,
          CANCELLED,
          INTERNAL,
          UNKNOWN ->
          true;
      case OK,
          INVALID_ARGUMENT,
          NOT_FOUND,
          ALREADY_EXISTS,
          PERMISSION_DENIED,
          FAILED_PRECONDITION,
          OUT_OF_RANGE,
          UNIMPLEMENTED,
          DATA_LOSS,
          UNAUTHENTICATED ->
          false;
    };
  }

  /** A gRPC status in one line for users. */
  static String describe(Status status) {
    return ConnectionFailure.of(status).reason();
  }
}
