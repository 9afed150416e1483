package io.rialto.client.sdk;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.rialto.client.scripted.InMemoryServer;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.MakeCodeReply;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchReply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A {@link ScriptedNode} at which any kind of call can meet the same faults. It checks tokens as a
 * real node does, counts what it applies, and can forget request ids.
 */
final class ScenarioNode implements InMemoryServer, ServerInterceptor, AutoCloseable {

  /** Only what is done for this user counts as applied. */
  static final String USER = "alice";

  /** A session of another client, whose first command was applied. */
  static final long EARLIER_SESSION = 1;

  private static final Metadata.Key<String> AUTHORIZATION = key("authorization");
  private static final Metadata.Key<String> LEADER = key("rialto-leader");

  final ScriptedNode scripted;
  final AtomicInteger logIns = new AtomicInteger();

  /** The methods of all calls that have arrived. */
  final List<String> arrived = new CopyOnWriteArrayList<>();

  /** The calls that {@link #keepSilent} has swallowed a request of. */
  final List<ServerCall<?, ?>> unanswered = new CopyOnWriteArrayList<>();

  volatile String password = "right";

  /** Named in the headers of every reply; empty for none. */
  volatile String leader = "";

  /** In memory only. */
  volatile BooleanSupplier isAway = () -> false;

  final ScriptedLog log = new ScriptedLog();
  private final AtomicInteger appliedOutsideSessions = new AtomicInteger();
  private final Set<String> requestIds = ConcurrentHashMap.newKeySet();
  private final Set<String> tokens = ConcurrentHashMap.newKeySet();
  private final Map<String, ServerInterceptor> faults = new ConcurrentHashMap<>();
  private final List<StreamObserver<WatchReply>> watchers = new CopyOnWriteArrayList<>();
  private final List<ServerServiceDefinition> services;
  private Server server;
  private volatile long logIndex = 1;

  ScenarioNode() throws IOException {
    log.apply(
        SessionCommand.newBuilder()
            .setSession(log.openSession())
            .setSequence(1)
            .setCommand(Commands.add("earlier", 1))
            .build());
    scripted = new ScriptedNode(log);
    scripted.dump = List.of("<log>", "</log>");
    services = scripted.services().stream().map(this::withOwnHandlers).toList();
  }

  /** Serves on a socket too, and returns its address; {@link #endpoint} is for calls in memory. */
  String listen() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addServices(services)
            .build()
            .start();
    return "127.0.0.1:" + server.getPort();
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private ServerServiceDefinition withOwnHandlers(ServerServiceDefinition service) {
    Map<MethodDescriptor<?, ?>, ServerMethodDefinition<?, ?>> own = new HashMap<>();
    List.<ServerMethodDefinition<?, ?>>of(
            unary(AccessGrpc.getLogInMethod(), this::logIn),
            unary(TradingGrpc.getExecuteMethod(), this::execute),
            unary(
                AccessGrpc.getPutUserMethod(),
                request -> apply(request.getUser(), AccessReply.getDefaultInstance())),
            unary(
                AccessGrpc.getMakeCodeMethod(),
                request -> apply(request.getUser(), MakeCodeReply.getDefaultInstance())),
            ServerMethodDefinition.create(
                TradingGrpc.getWatchMethod(),
                ServerCalls.asyncServerStreamingCall((request, replies) -> watch(replies))))
        .forEach(method -> own.put(method.getMethodDescriptor(), method));
    ServerServiceDefinition.Builder all =
        ServerServiceDefinition.builder(service.getServiceDescriptor());
    service
        .getMethods()
        .forEach(method -> all.addMethod(own.getOrDefault(method.getMethodDescriptor(), method)));
    return ServerInterceptors.intercept(all.build(), this);
  }

  private static <Q, R> ServerMethodDefinition<Q, R> unary(
      MethodDescriptor<Q, R> method, Function<Q, R> answer) {
    return ServerMethodDefinition.create(
        method,
        ServerCalls.asyncUnaryCall(
            (request, reply) -> {
              reply.onNext(answer.apply(request));
              reply.onCompleted();
            }));
  }

  private LogInReply logIn(LogInRequest request) {
    logIns.incrementAndGet();
    return request.getPassword().equals(password)
        ? LogInReply.newBuilder().setToken(newToken()).build()
        : LogInReply.newBuilder().setCode(ResultCode.WRONG_PASSWORD).build();
  }

  private Reply execute(ExecuteRequest request) {
    return requestIds.add(request.getRequestId())
        ? apply(request.getCommand().getUser(), Reply.getDefaultInstance())
        : Reply.newBuilder().setDuplicate(true).build();
  }

  private <R> R apply(String user, R reply) {
    appliedOutsideSessions.addAndGet(user.equals(USER) ? 1 : 0);
    return reply;
  }

  private void watch(StreamObserver<WatchReply> replies) {
    watchers.add(replies);
    replies.onNext(WatchReply.newBuilder().setLogIndex(logIndex).build());
  }

  /** Tells the latest watcher of another entry, however far behind it is. Returns its index. */
  synchronized long change() {
    WatchReply reply = WatchReply.newBuilder().setLogIndex(logIndex + 1).build();
    logIndex = reply.getLogIndex();
    watchers.get(watchers.size() - 1).onNext(reply);
    return logIndex;
  }

  int applied() {
    return appliedOutsideSessions.get() + log.appliedFor(USER).size();
  }

  String newToken() {
    String token = "token-" + logIns.get();
    tokens.add("Bearer " + token);
    return token;
  }

  void expireTokens() {
    tokens.clear();
  }

  void forgetRequestIds() {
    requestIds.clear();
  }

  void heal() {
    faults.clear();
  }

  /** Takes such calls, and neither applies nor answers them. */
  void keepSilent(ScenarioCall kind) {
    keepSilent(kind, call -> {});
  }

  /**
   * @param then run with each call once its request is there
   */
  void keepSilent(ScenarioCall kind, Consumer<ServerCall<?, ?>> then) {
    faults.put(
        kind.method().getFullMethodName(),
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            call.request(1);
            return new ServerCall.Listener<>() {
              @Override
              public void onMessage(Q request) {
                unanswered.add(call);
                then.accept(call);
              }
            };
          }
        });
  }

  /** Sends the replies of such streams, but never their end. */
  void stall(ScenarioCall kind) {
    faults.put(
        kind.method().getFullMethodName(),
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                  @Override
                  public void close(Status status, Metadata trailers) {}
                },
                headers);
          }
        });
  }

  /** Applies the next such call, runs a step, and breaks the connection instead of replying. */
  void loseReply(ScenarioCall kind, Runnable then) {
    faults.put(
        kind.method().getFullMethodName(),
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            heal();
            return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                  @Override
                  public void sendMessage(R reply) {
                    then.run();
                    super.close(Status.UNAVAILABLE, new Metadata());
                  }
                },
                headers);
          }
        });
  }

  /** Ends a call as a node does whose caller's token does not count. */
  static <R> void refuseToken(ServerCall<?, R> call) {
    Optional<R> reply =
        OwnReplies.of(call.getMethodDescriptor(), ResultCode.NOT_LOGGED_IN, "that login is over");
    reply.ifPresent(
        refusal -> {
          call.sendHeaders(new Metadata());
          call.sendMessage(refusal);
        });
    call.close(reply.isPresent() ? Status.OK : Status.UNAUTHENTICATED, new Metadata());
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    arrived.add(call.getMethodDescriptor().getBareMethodName());
    if (headers.containsKey(AUTHORIZATION) && !tokens.contains(headers.get(AUTHORIZATION))) {
      refuseToken(call);
      return new ServerCall.Listener<>() {};
    }
    ServerCall<Q, R> naming =
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendHeaders(Metadata responseHeaders) {
            responseHeaders.put(LEADER, leader);
            super.sendHeaders(responseHeaders);
          }
        };
    ServerInterceptor fault = faults.get(call.getMethodDescriptor().getFullMethodName());
    return fault == null
        ? next.startCall(naming, headers)
        : fault.interceptCall(naming, headers, next);
  }

  @Override
  public String endpoint() {
    return scripted.endpoint();
  }

  @Override
  public List<ServerServiceDefinition> services() {
    return services;
  }

  @Override
  public boolean isClosed() {
    return isAway.getAsBoolean();
  }

  @Override
  public void close() {
    if (server != null) {
      server.shutdownNow();
    }
    scripted.close();
  }
}
