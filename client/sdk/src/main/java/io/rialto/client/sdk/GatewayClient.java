package io.rialto.client.sdk;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.shape.SecretText;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A connection for a server that acts for many users: each call carries its caller's token, and all
 * share the connections and two threads. It has no session and no rights of its own. Thread-safe.
 *
 * <p>The methods behave as those of {@link RialtoClient}. An empty token is nobody's, and one that
 * a header cannot hold is a failed login. Where those would block, a command is refused.
 */
public final class GatewayClient implements AutoCloseable {
  private final ClientOptions options;
  private final Wires wires;
  private final ResultThread resultThread;
  private final UnknownRequests unknownRequests = new UnknownRequests();
  private final SeenLog seenLog;
  private final SessionlessCommands commands;

  GatewayClient(ClientOptions options, int commandsMax, ReadPreference reads) {
    this(options, commandsMax, reads, Optional.empty());
  }

  private GatewayClient(
      ClientOptions options, int commandsMax, ReadPreference reads, Optional<ReplyBudget> budget) {
    this.options = options;
    NettyTransport netty = new NettyTransport(options.tls());
    this.wires =
        new Wires(
            options,
            reads,
            budget.isEmpty()
                ? netty
                : netty.intercepting(new ArrivingReplies(budget.get(), this::afterResults)));
    this.resultThread = new ResultThread(wires.scheduler(), () -> {});
    this.seenLog = new SeenLog();
    this.commands = new SessionlessCommands(commandsMax, resultThread, seenLog);
  }

  /** On any clock and network. */
  GatewayClient(ClientOptions options, int commandsMax, Wires wires) {
    this.options = options;
    this.wires = wires;
    this.resultThread = new ResultThread(wires.scheduler(), () -> {});
    this.seenLog = new SeenLog();
    this.commands = new SessionlessCommands(commandsMax, resultThread, seenLog);
  }

  private GatewayClient(GatewayClient shared, Duration deadline, BooleanSupplier hasCallerLeft) {
    this.options = shared.options.withDeadline(deadline);
    this.wires = new Wires(shared.wires, "", hasCallerLeft);
    this.resultThread = shared.resultThread;
    this.seenLog = shared.seenLog;
    this.commands = shared.commands;
  }

  /** Returns at once. The options' credentials are not used. */
  public static GatewayClient connect(ClientOptions options, ReadPreference reads) {
    return new GatewayClient(
        options.withToken(""), SessionlessCommands.bound(options, System.getProperties()), reads);
  }

  /**
   * A client that sends no commands, and whose large replies count against a budget until their
   * continuations have run. A query or summary whose reply does not fit ends as {@code OVERLOADED}.
   */
  public static GatewayClient connectForReads(
      ClientOptions options, ReadPreference reads, ReplyBudget budget) {
    return new GatewayClient(options.withToken(""), 0, reads, Optional.of(budget));
  }

  private void afterResults(Runnable task) {
    resultThread.run(task);
  }

  /**
   * A view for one request of a remote caller who retries by itself, possibly through another
   * server. It knows nothing of earlier requests, so that caller must stop repeating a request id
   * before it expires. It returns a rate limit at once, and any refusal whose wait is over half of
   * the time left. It needs no closing: that would close this client.
   *
   * @param deadline of each call
   * @param hasCallerLeft asked before each retry, and must not block; true ends the call
   */
  public GatewayClient relay(Duration deadline, BooleanSupplier hasCallerLeft) {
    return new GatewayClient(this, deadline, Objects.requireNonNull(hasCallerLeft));
  }

  /**
   * See {@link RialtoClient#request}.
   *
   * @param requestId must not be empty
   */
  public CompletableFuture<CommandResult> request(String token, String requestId, Command command) {
    return requestId.isEmpty()
        ? invalid("a request id is needed")
        : send(token, requestId, command);
  }

  /**
   * Sends a typed call that is idempotent by itself, such as an order with a client id, without a
   * request id. The retries could apply any other command twice.
   */
  public CompletableFuture<CommandResult> requestIdempotent(String token, Command command) {
    return send(token, "", command);
  }

  private static CompletableFuture<CommandResult> invalid(String fault) {
    return CompletableFuture.completedFuture(
        Readings.notSent(CommandResult.Kind.REJECTED, ResultCode.INVALID_ARGUMENT, fault));
  }

  private CompletableFuture<CommandResult> send(String token, String requestId, Command command) {
    return commands.send(
        wiresOf(token),
        unknownRequests,
        new RequestId.Given(requestId),
        command,
        options.deadlineNanos());
  }

  /** See {@link RialtoClient#summary}. All callers share one session for {@code SESSION} reads. */
  public CompletableFuture<SummaryReply> summary(
      String token, String user, Consistency consistency) {
    SummaryRead read = new SummaryRead(user, consistency, seenLog);
    return call(
        token,
        TradingGrpc.getSummaryMethod(),
        read::request,
        read::answered,
        Readings::summaryReply);
  }

  /** See {@link RialtoClient#query}. */
  public CompletableFuture<QueryReply> query(String token, Message query, Consistency consistency) {
    return query(token, TypedQuery.of(query), consistency);
  }

  /** The same for a query that names its reply type. */
  public CompletableFuture<QueryReply> query(
      String token, TypedQuery query, Consistency consistency) {
    QueryRead read = new QueryRead(query, consistency, seenLog);
    return call(
        token, TradingGrpc.getQueryMethod(), read::request, read::answered, Readings::queryReply);
  }

  /** See {@link RialtoClient#query(Message, Consistency, Duration)}. */
  public CompletableFuture<QueryReply> query(
      String token, Message query, Consistency consistency, Duration wait) {
    return query(token, TypedQuery.of(query), consistency, wait);
  }

  /** The same for a query that names its reply type. */
  public CompletableFuture<QueryReply> query(
      String token, TypedQuery query, Consistency consistency, Duration wait) {
    QueryRead read = new QueryRead(query, consistency, seenLog);
    return new WaitingQuery(wiresOf(token), options, read, wait, resultThread).start();
  }

  /** Whose token it is; empty if it is nobody's, or if no node tells by the deadline. */
  public CompletableFuture<String> userOf(String token) {
    return whoAmI(token, WhoAmIReply::getUser);
  }

  /** A token's user and role, from one node's own state; UNAVAILABLE if no node tells. */
  public CompletableFuture<WhoAmIReply> whoAmI(String token) {
    return whoAmI(token, Function.identity());
  }

  private <T> CompletableFuture<T> whoAmI(String token, Function<WhoAmIReply, T> result) {
    return call(
        token,
        AccessGrpc.getWhoAmIMethod(),
        WhoAmIRequest::getDefaultInstance,
        (WhoAmIReply who) ->
            new RetryingCall.RefusalNote(who.getCodeValue(), who.getMessage(), 0, ""),
        ending ->
            result.apply(
                ending.settled()
                    ? ending.reply()
                    : WhoAmIReply.newBuilder()
                        .setCode(ResultCode.UNAVAILABLE)
                        .setMessage("no node answered by the deadline (" + ending.trouble() + ")")
                        .build()));
  }

  /** See {@link RialtoClient#dumpLog(DumpLogRequest, Consumer, OutputStream)}; blocks. */
  public long dumpLog(
      String token, DumpLogRequest request, Consumer<DumpLogChunk> header, OutputStream out)
      throws IOException {
    resultThread.refuseToBlock();
    return new StreamedReads(wiresOf(token), options.deadlineNanos()).dumpLog(request, header, out);
  }

  /** Users and logins, with a token's rights; it ends with this client. */
  public AccessClient access(String token) {
    return AccessClient.within(options, wiresOf(token));
  }

  private Wires wiresOf(String token) {
    return new Wires(wires, SecretText.forwardedToken(token));
  }

  private <Q, R, T> CompletableFuture<T> call(
      String token,
      MethodDescriptor<Q, R> method,
      Supplier<Q> request,
      RetryingCall.Reading<R> reading,
      Function<RetryingCall.Ending<R>, T> result) {
    ResultFuture<T> future = new ResultFuture<>(resultThread);
    wiresOf(token)
        .call(
            method,
            request,
            reading,
            options.deadlineNanos(),
            ending -> future.deliver(result.apply(ending)));
    return future;
  }

  /** Finishes the commands that it has accepted, as {@link RialtoClient#close} does. */
  @Override
  public void close() {
    wires.accepted().finish();
    abort();
    resultThread.awaitBacklog();
  }

  /** Ends what is in flight at once, as {@link RialtoClient#abort} does. */
  public void abort() {
    long deadlineNanos = ClientShutdown.deadlineNanos(wires);
    wires.shutDown();
    CountDownLatch ended = new CountDownLatch(1);
    wires.loop().execute(ended::countDown);
    try {
      if (ended.await(deadlineNanos - wires.now(), TimeUnit.NANOSECONDS)) {
        resultThread.awaitDelivery(deadlineNanos);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
