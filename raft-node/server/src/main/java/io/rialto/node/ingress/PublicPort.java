package io.rialto.node.ingress;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.rialto.metrics.ConnectionLimit;
import io.rialto.metrics.GrpcConnections;
import io.rialto.metrics.ProcessResources;
import io.rialto.node.access.service.AccessControl;
import io.rialto.node.application.DeclaredService;
import io.rialto.node.cluster.peers.Peers;
import io.rialto.node.ingress.batch.BatchService;
import io.rialto.node.ingress.batch.CommandIntake;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.ingress.forwarding.Forwarding;
import io.rialto.node.ingress.methods.MethodRegistry;
import io.rialto.node.ingress.methods.Reflection;
import io.rialto.node.ingress.policy.CountedCall;
import io.rialto.node.ingress.policy.PolicyInterceptor;
import io.rialto.node.ingress.policy.Rights;
import io.rialto.node.ingress.policy.UnsentReplies;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.transport.TransportLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The gRPC server: its threads and limits, and the policy that every call passes first. */
public final class PublicPort {
  /** Threads that run gRPC's callbacks; none of them ever blocks. */
  private static final int CALL_THREADS = 4;

  /** Threads for questions and orders to the node as such, which may wait for the machine. */
  private static final int CLUSTER_CALL_THREADS = 2;

  /** Held, because the JDK forgets a logger's filter with the logger. */
  private static final java.util.logging.Logger TRANSPORT_LOG =
      java.util.logging.Logger.getLogger("io.grpc.netty.NettyServerHandler");

  static {
    // gRPC logs a stack trace for each unsent reply of a cancelled call, on a thread that also
    // reads commands.
    TRANSPORT_LOG.setFilter(
        line ->
            line.getThrown() == null
                || !"Stream closed before write could take place"
                    .equals(line.getThrown().getMessage()));
  }

  private final IngressOptions options;
  private final ThreadPoolExecutor callThreads = threads("rialto-call", CALL_THREADS);
  private final ThreadPoolExecutor clusterThreads = threads("rialto-cluster", CLUSTER_CALL_THREADS);
  private final HealthStatusManager health = new HealthStatusManager();
  private final Refusals refusals = new Refusals();
  private final ConnectionLimit connections =
      new ConnectionLimit(
          "client",
          ProcessResources.current()
              .clientConnections(
                  IngressLimits.CLIENT_CONNECTIONS_MAX, IngressLimits.CONNECTION_HEAP_BYTES));
  private final UnsentReplies unsent;
  private MethodRegistry methods;
  private Server server;

  PublicPort(IngressOptions options) {
    this.options = options;
    unsent = new UnsentReplies(options.clock()::nanos);
  }

  Executor callThreads() {
    return callThreads;
  }

  /** What the policy has refused, since the start. Any thread. */
  public Refusals refusals() {
    return refusals;
  }

  public ConnectionLimit connections() {
    return connections;
  }

  public UnsentReplies unsent() {
    return unsent;
  }

  /** What health checks are told; the whole node is the service named "". */
  public HealthStatusManager health() {
    return health;
  }

  /** Sets what it serves beside health and reflection; once, before the start. */
  void serve(
      Peers peers,
      AccessControl access,
      List<BindableService> services,
      CommandIntake commands,
      DeclaredService declared) {
    ReplicatedMachine machine = peers.machine();
    Forwarding forwarding = new Forwarding(peers.leaders(), peers.connections());
    machine.onLeadershipChange(now -> callThreads.execute(() -> forwarding.leadershipChanged(now)));
    PolicyInterceptor policy =
        new PolicyInterceptor(
            access.authentication(refusals),
            forwarding,
            peers.leaders(),
            options.transport(),
            new Rights(machine),
            refusals);
    NettyServerBuilder builder =
        GrpcConnections.limit(options.transport().serving(options.listen()), connections)
            .addTransportFilter(unsent)
            .intercept(CountedCall.INTERCEPTOR)
            .executor(callThreads)
            .callExecutor(new TradingCalls(clusterThreads))
            .maxInboundMessageSize(TransportLimits.MESSAGE_BYTES_RECEIVED_MAX)
            .maxConcurrentCallsPerConnection(TransportLimits.CALLS_PER_CONNECTION_MAX)
            .permitKeepAliveTime(TransportLimits.KEEP_ALIVE_SECONDS_MIN, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true);
    List<ServerServiceDefinition> guarded = new ArrayList<>();
    services.stream().map(policy::guard).forEach(guarded::add);
    Stream.of(
            new BatchService(guarded, policy, commands),
            health.getHealthService(),
            Reflection.service())
        .map(policy::guard)
        .forEach(guarded::add);
    methods = new MethodRegistry(declared, guarded, refusals, callThreads);
    server = builder.addServices(guarded).fallbackHandlerRegistry(methods).build();
  }

  /** Returns the port that was bound. */
  int start(ScheduledExecutorService timer) throws IOException {
    timer.scheduleWithFixedDelay(unsent::dropStalled, 1, 1, TimeUnit.SECONDS);
    methods.start(timer);
    return server.start().getPort();
  }

  void refuseNewCalls() {
    server.shutdown();
    methods.close();
  }

  /** Gives the calls in progress a while to end. */
  void close() {
    try {
      server.awaitTermination(Schedulers.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
      server.shutdownNow();
      server.awaitTermination(Schedulers.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      server.shutdownNow();
    }
    // Ends the idle threads. A shutdown would reject the callbacks of parts that close later.
    callThreads.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    clusterThreads.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
  }

  /**
   * Threads that end by themselves when idle: connections report their end even after the server
   * has terminated, so there is no moment at which the executor could be shut down.
   */
  private static ThreadPoolExecutor threads(String name, int count) {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            count,
            count,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            ReadThreads.named(name));
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }
}
