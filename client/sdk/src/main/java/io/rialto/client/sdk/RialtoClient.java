package io.rialto.client.sdk;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.RemoveMemberRequest;
import io.rialto.proto.cluster.RewindTimeReply;
import io.rialto.proto.cluster.RewindTimeRequest;
import io.rialto.proto.cluster.ScrubReply;
import io.rialto.proto.cluster.ScrubRequest;
import io.rialto.proto.cluster.SetSymbolsReply;
import io.rialto.proto.cluster.SetSymbolsRequest;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.cluster.TakeSnapshotReply;
import io.rialto.proto.cluster.TakeSnapshotRequest;
import io.rialto.proto.cluster.TransferLeadershipRequest;
import io.rialto.proto.cluster.UpgradeRowsReply;
import io.rialto.proto.cluster.UpgradeRowsRequest;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.PriceHistoryRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A connection to a cluster with one session. Thread-safe.
 *
 * <p>It finds the leader, follows it, and sends a command again for as long as that is safe and its
 * deadline has not passed. A command whose shape is wrong (trading rules, "Values") is rejected
 * without being sent.
 *
 * <p>Futures complete on one thread of the client's own ({@code rialto-client-N-results}). What
 * hangs on them may submit further commands, but should not block, and gets an {@link
 * IllegalStateException} if it waits for a future of this client. One that blocks otherwise delays
 * other continuations until a new thread takes over; threads that wait for a result do not depend
 * on it.
 */
public final class RialtoClient implements Trader, AutoCloseable {

  private final ClientOptions options;
  private final Wires wires;
  private final ResultThread resultThread;
  private final CommandDesk desk;
  private final Resolver resolver;
  private final StreamedReads streamedReads;
  private final NodeCalls nodeCalls;
  private final AccessClient access;
  private final Semaphore inFlight;
  private final AtomicInteger permitsToRelease = new AtomicInteger();
  private final Inbox inbox = new Inbox();
  private final AtomicLong submits = new AtomicLong();
  private final SeenLog seenLog = new SeenLog();
  private final UnknownRequests unknownRequests = new UnknownRequests();
  private final Runnable freePermit = permitsToRelease::incrementAndGet;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** Nothing is in flight any more, and nothing new begins. */
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  private final CompletableFuture<Void> disconnected = new CompletableFuture<>();

  RialtoClient(ClientOptions options, Wires wires) {
    this.options = options;
    this.wires = wires;
    this.resultThread = new ResultThread(wires.scheduler(), this::releasePermits);
    this.desk = new CommandDesk(wires, inbox, seenLog, this::ended);
    this.resolver = new Resolver(wires, options.deadlineNanos(), desk, seenLog);
    this.streamedReads = new StreamedReads(wires, options.deadlineNanos());
    this.nodeCalls = new NodeCalls(wires, resultThread);
    this.access = AccessClient.within(options, wires);
    this.inFlight = new Semaphore(options.commandsInFlightMax());
    wires.loop().whenBroken(this::broken);
  }

  /** Returns at once; the session is opened with the first command. */
  public static RialtoClient connect(ClientOptions options) {
    return connect(options, ReadPreference.VOTERS);
  }

  /** The same, with a choice of the nodes that serve its reads. */
  public static RialtoClient connect(ClientOptions options, ReadPreference reads) {
    return new RialtoClient(options, new Wires(options, reads));
  }

  /**
   * Commands of one user are applied in the order of the calls. The future never fails: unknown is
   * a result. Blocks while as many commands as the options allow are in flight, except when called
   * from a result's continuation.
   */
  public CompletableFuture<CommandResult> submit(Command command) {
    return accept(command).future;
  }

  private PendingCommand accept(Command command) {
    Optional<String> fault = CommandShape.check(command, SymbolRules.EXCHANGE);
    if (fault.isPresent()) {
      return refused(
          command, CommandResult.Kind.REJECTED, ResultCode.INVALID_ARGUMENT, fault.get());
    }
    if (closed.get()) {
      return refused(
          command, CommandResult.Kind.RETRY, ResultCode.UNAVAILABLE, "the client is closed");
    }
    long deadlineNanos = wires.now() + options.deadlineNanos();
    boolean permit;
    try {
      permit =
          resultThread.isCurrent()
              ? inFlight.tryAcquire()
              : inFlight.tryAcquire(options.deadlineNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return refused(
          command,
          CommandResult.Kind.RETRY,
          ResultCode.OVERLOADED,
          "interrupted before it was sent");
    }
    if (!permit && !resultThread.isCurrent()) {
      return refused(
          command,
          CommandResult.Kind.RETRY,
          ResultCode.OVERLOADED,
          options.commandsInFlightMax() + " commands were in flight until the deadline");
    }
    ResultFuture<CommandResult> future = new ResultFuture<>(resultThread);
    PendingCommand pending =
        new PendingCommand(submits.getAndIncrement(), command, deadlineNanos, future, permit);
    if (inbox.add(pending)) {
      wires.loop().execute(this::drainInbox);
    }
    if (closed.get()) {
      refuseInbox("the client is closed");
    }
    return pending;
  }

  private PendingCommand refused(
      Command command, CommandResult.Kind kind, ResultCode code, String message) {
    return PendingCommand.over(command, Readings.notSent(kind, code, message), resultThread);
  }

  /**
   * Submits and waits. Not to be called from a result's continuation: it would wait for itself.
   *
   * <p>A caller that is interrupted has its answer at once and stays interrupted: the command ends
   * as at its deadline, as retry if surely nothing happened, else as unknown with its handle.
   */
  @Override
  public CommandResult execute(Command command) {
    resultThread.refuseToBlock();
    PendingCommand pending = accept(command);
    try {
      return pending.future.get();
    } catch (InterruptedException interrupted) {
      wires.loop().execute(() -> endNow(pending));
      CommandResult result = pending.future.join();
      Thread.currentThread().interrupt();
      return result;
    } catch (ExecutionException failed) {
      throw new IllegalStateException("a command has a result, whatever happens", failed);
    }
  }

  /**
   * On the loop. Nothing hangs on the future of a command that is waited for, so it need not
   * complete on the results' thread, where others may hold it up.
   */
  private void endNow(PendingCommand pending) {
    if (!closed.get()) {
      desk.endNow(pending, "its caller was interrupted");
    }
    if (pending.result != null) {
      pending.future.complete(pending.result);
    }
  }

  /**
   * One command without a session, protected against being applied twice by a request id of the
   * caller's choice, for as long as the service keeps it (10 minutes of log time). The future never
   * fails; an unknown outcome is settled by asking again with the same id. Nine minutes after an
   * attempt that may have been applied, this client sends it no more and answers unknown, whatever
   * the deadline is: see {@link #safeToRepeatFor}.
   *
   * @param requestId 1 to 64 printable ASCII characters, for example a UUID; if it is empty one is
   *     made up, which protects the retries of this call alone
   */
  public CompletableFuture<CommandResult> request(String requestId, Command command) {
    String id = requestId.isEmpty() ? UUID.randomUUID().toString() : requestId;
    return send(id, command, options.deadlineNanos());
  }

  /**
   * Sends a typed call that is idempotent by itself, such as an order with a client id, without a
   * request id. The retries could apply any other command twice.
   */
  public CompletableFuture<CommandResult> requestIdempotent(Command command) {
    long nanosMax = ClientLimits.CALL_RETRY_MILLIS_MAX * Wires.NANOS_PER_MILLI;
    return send("", command, Math.min(options.deadlineNanos(), nanosMax));
  }

  private CompletableFuture<CommandResult> send(String id, Command command, long deadlineNanos) {
    Optional<String> fault = CommandShape.check(command, SymbolRules.EXCHANGE);
    if (fault.isPresent()) {
      return notSent(CommandResult.Kind.REJECTED, ResultCode.INVALID_ARGUMENT, fault.get());
    }
    ExecuteRequest request =
        ExecuteRequest.newBuilder().setRequestId(id).setCommand(command).build();
    ResultFuture<CommandResult> future = new ResultFuture<>(resultThread);
    new RequestCall(wires, unknownRequests, request)
        .start(
            deadlineNanos,
            result -> {
              seen(result.reply().getLogIndex());
              future.deliver(result);
            });
    return future;
  }

  /**
   * For how much longer a {@link #request} that this client ended as unknown can be sent again, by
   * any client, without being applied twice. Zero: read the account to learn what happened.
   */
  public Duration safeToRepeatFor(String requestId) {
    return Duration.ofMillis(unknownRequests.millisLeft(requestId));
  }

  /**
   * Settles a command of unknown outcome, also one of an earlier client; before it, those of the
   * same user that this client submitted earlier and knows as little of. Asked again, this client
   * gives the same answer, for its session's latest 65,535 such commands. The future never fails.
   */
  public CompletableFuture<CommandResult> resolve(long session, long sequence) {
    ResultFuture<CommandResult> future = new ResultFuture<>(resultThread);
    wires.loop().execute(() -> resolver.resolve(session, sequence, future::deliver));
    return future;
  }

  /**
   * Reads one user's account. The future never fails: a user that is unknown, or that no node could
   * answer within the deadline, is a reply with that code.
   */
  public CompletableFuture<SummaryReply> summary(String user, Consistency consistency) {
    ResultFuture<SummaryReply> future = new ResultFuture<>(resultThread);
    SummaryRead read = new SummaryRead(user, consistency, seenLog);
    call(
        TradingGrpc.getSummaryMethod(),
        read::request,
        read::answered,
        ending -> future.deliver(Readings.summaryReply(ending)));
    return future;
  }

  /**
   * Asks a query of a machine that is plugged in; {@link Commands#call} makes its commands. The
   * future never fails: a rule that failed, or that no node could answer within the deadline, is a
   * reply with that code.
   *
   * @param query a request of the machine's own contract
   */
  public CompletableFuture<QueryReply> query(Message query, Consistency consistency) {
    ResultFuture<QueryReply> future = new ResultFuture<>(resultThread);
    QueryRead read = new QueryRead(MachineCalls.of(query), consistency, seenLog);
    call(
        TradingGrpc.getQueryMethod(),
        read::request,
        read::answered,
        ending -> future.deliver(Readings.queryReply(ending)));
    return future;
  }

  /**
   * Every user's account at one log index, in user order; blocks. Returns that log index. The
   * visitor is called on the calling thread.
   *
   * @throws IOException if no node answered by the deadline, or the stream broke after some users
   *     were visited
   */
  public long summaries(Consistency consistency, Consumer<SummaryReply> visitor)
      throws IOException {
    resultThread.refuseToBlock();
    return streamedReads.summaries(consistency, seenLog, visitor);
  }

  /**
   * Streams the audit log as XML; blocks. 0: up to now. Returns the log index up to which it goes.
   *
   * @param user empty for everyone's
   * @throws IOException if no node answered or went on by the deadline, or if writing to {@code
   *     out} failed
   */
  public long dumpLog(String user, long upToLogIndex, OutputStream out) throws IOException {
    return dumpLog(user, 0, upToLogIndex, out);
  }

  /**
   * The same without what stands before a log index; nodes of 0.1.0 send that, too.
   *
   * @param fromLogIndex the first whose events are wanted; 0 for all
   */
  public long dumpLog(String user, long fromLogIndex, long upToLogIndex, OutputStream out)
      throws IOException {
    DumpLogRequest request =
        DumpLogRequest.newBuilder()
            .setUser(user)
            .setFromLogIndex(fromLogIndex)
            .setUpToLogIndex(upToLogIndex)
            .build();
    return dumpLog(request, header -> {}, out);
  }

  /**
   * The same with every option of the request.
   *
   * @param header is told the range of the dump before anything is written
   */
  public long dumpLog(DumpLogRequest request, Consumer<DumpLogChunk> header, OutputStream out)
      throws IOException {
    resultThread.refuseToBlock();
    long logIndex = streamedReads.dumpLog(request, header, out);
    seen(logIndex);
    return logIndex;
  }

  /**
   * A symbol's latest quotes in the log, oldest first; blocks, and fetches no price.
   *
   * @throws IOException if the cluster refuses, or no node answered by the deadline
   */
  public List<LatestQuote> priceHistory(String symbol) throws IOException {
    resultThread.refuseToBlock();
    return streamedReads.all(
        TradingGrpc.getPriceHistoryMethod(),
        PriceHistoryRequest.newBuilder().setSymbol(symbol).build());
  }

  /**
   * Follows what changes: accounts with their orders and triggers, and quotes; blocks until the
   * client is closed. When a node fails the watch goes on at another: nothing is missed, and
   * nothing comes twice. The visitor is called on the calling thread; while it is slow, changes of
   * one account become one.
   *
   * @param from whom to watch, and from where on: with the log index and the life of the last whole
   *     reply of an earlier watch, that one goes on
   * @throws IOException if the cluster refuses, if no node answers until the deadline, or if the
   *     caller is interrupted
   */
  public void watch(WatchRequest from, Consumer<WatchReply> visitor) throws IOException {
    resultThread.refuseToBlock();
    streamedReads.watch(
        from,
        reply -> {
          seenLog.seen(reply.getClusterLife(), reply.getLogIndex());
          visitor.accept(reply);
        });
  }

  /** Orders, transfers, events, the latest quotes and the rules; it ends with this client. */
  public TradingClient trading() {
    return new TradingClient(this, options);
  }

  boolean isClosed() {
    return closed.get();
  }

  /** What concerns users and log-ins, over this client's connections; it ends with this client. */
  public AccessClient access() {
    return access;
  }

  /**
   * Asks one node about itself; never forwarded, tried once.
   *
   * @return fails with {@link IOException} if the node does not answer
   */
  public CompletableFuture<NodeStatus> status(String endpoint, long hashAtLogIndex) {
    return nodeCalls.send(
        endpoint,
        ClusterGrpc.getStatusMethod(),
        StatusRequest.newBuilder().setHashAtLogIndex(hashAtLogIndex).build(),
        Math.min(options.deadlineMillis(), wires.pace().attempt()));
  }

  /**
   * Has the node that leads hand leadership over; tried once.
   *
   * @param leader its endpoint
   * @param to the id of the node that is to lead; empty for whichever the others elect
   * @return ends when it no longer leads; fails with {@link IOException} if it never did, still
   *     does, or gave no answer
   */
  public CompletableFuture<Void> transferLeadership(String leader, String to) {
    return nodeCalls
        .send(
            leader,
            ClusterGrpc.getTransferLeadershipMethod(),
            TransferLeadershipRequest.newBuilder().setNodeId(to).build(),
            options.deadlineMillis())
        .thenApply(reply -> null);
  }

  /**
   * Has one node take a snapshot now; tried once.
   *
   * @return the log index of its newest snapshot; fails with {@link IOException} if there is none
   *     or no answer came
   */
  public CompletableFuture<Long> takeSnapshot(String endpoint) {
    return nodeCalls
        .send(
            endpoint,
            ClusterGrpc.getTakeSnapshotMethod(),
            TakeSnapshotRequest.getDefaultInstance(),
            options.deadlineMillis())
        .thenApply(TakeSnapshotReply::getSnapshotLogIndex);
  }

  /**
   * Has one node verify its files now; tried once.
   *
   * @param deadline a scrub reads all of the node's data, so the client's usual one does not apply
   * @return what it found; fails with {@link IOException} if it could not finish or no answer came
   */
  public CompletableFuture<ScrubReply> scrub(String endpoint, Duration deadline) {
    return nodeCalls.send(
        endpoint,
        ClusterGrpc.getScrubMethod(),
        ScrubRequest.getDefaultInstance(),
        deadline.toMillis());
  }

  /**
   * Has the leader let a member go; tried once.
   *
   * @param leaderEndpoint host:port of the node that leads
   * @param nodeId the member that is to go
   * @param isForced also if no further node could fail then
   * @return done when the others do without it; fails with {@link IOException} if the leader
   *     refuses, if it is the one that is to go and hands leadership over, or if no answer came
   */
  public CompletableFuture<Void> removeMember(
      String leaderEndpoint, String nodeId, boolean isForced) {
    return nodeCalls
        .send(
            leaderEndpoint,
            ClusterGrpc.getRemoveMemberMethod(),
            RemoveMemberRequest.newBuilder().setNodeId(nodeId).setForce(isForced).build(),
            options.deadline().toMillis())
        .thenApply(done -> null);
  }

  /**
   * Has the leader bring the rows of all nodes into the newest form that it can write; tried once.
   * Nodes of earlier versions cannot take part any more from then on.
   *
   * @param leaderEndpoint host:port of the node that leads
   * @return the form, and the log index from which on it holds (0 if the rows had it already);
   *     fails with {@link IOException} if a member cannot follow, or if no answer came
   */
  public CompletableFuture<UpgradeRowsReply> upgradeRows(String leaderEndpoint) {
    return nodeCalls.send(
        leaderEndpoint,
        ClusterGrpc.getUpgradeRowsMethod(),
        UpgradeRowsRequest.getDefaultInstance(),
        options.deadline().toMillis());
  }

  /**
   * Has the leader switch the cluster to exchange symbols, for good; safe to repeat. {@link
   * NodeStatus#getSymbols} shows the setting.
   *
   * @param leaderEndpoint host:port of the node that leads
   * @return fails with {@link IOException} before storage format 6, or if no answer came
   */
  public CompletableFuture<SetSymbolsReply> switchToExchangeSymbols(String leaderEndpoint) {
    return nodeCalls.send(
        leaderEndpoint,
        ClusterGrpc.getSetSymbolsMethod(),
        SetSymbolsRequest.newBuilder().setSymbols(Symbols.EXCHANGE).build(),
        options.deadline().toMillis());
  }

  /**
   * Has the leader set log time back to the nodes' clocks, if it is ahead of them. Safe to repeat.
   *
   * @return fails with {@link IOException} if the cluster refuses, or if no answer came
   */
  public CompletableFuture<RewindTimeReply> rewindTime(String leaderEndpoint) {
    return nodeCalls.send(
        leaderEndpoint,
        ClusterGrpc.getRewindTimeMethod(),
        RewindTimeRequest.getDefaultInstance(),
        options.deadline().toMillis());
  }

  /**
   * Ends everything. What is in flight ends at once: as retry if it was never sent, else as
   * unknown. The session ends too, which makes room for another, unless one of its outcomes is
   * unknown: that can still be resolved. This takes a second at most; a caller that is interrupted
   * does not wait for it.
   */
  @Override
  public void close() {
    beginClose();
    ended.join();
    try {
      disconnected.get();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException failed) {
      throw new IllegalStateException("a client disconnects, whatever happens", failed);
    }
  }

  /** As {@link #close}, without waiting. */
  void beginClose() {
    wires
        .loop()
        .execute(
            () -> {
              if (endAll("the client was closed")) {
                desk.sessions().end(this::disconnect);
              }
            });
  }

  /** On the loop. Whatever failed, the session may still be needed to find out what it did. */
  private void broken(Throwable failure) {
    try {
      endAll("the client failed: " + failure);
    } finally {
      disconnect();
    }
  }

  /** On the loop; false if it was done before. */
  private boolean endAll(String reason) {
    if (!closed.compareAndSet(false, true)) {
      return false;
    }
    try {
      wires.close();
    } finally {
      endCommands(reason);
    }
    return true;
  }

  private void endCommands(String reason) {
    try {
      desk.close(reason);
    } finally {
      refuseInbox(reason);
      ended.complete(null);
    }
  }

  private void disconnect() {
    wires.disconnect();
    wires.loop().shutdown();
    disconnected.complete(null);
  }

  private void refuseInbox(String reason) {
    for (PendingCommand left : inbox.take()) {
      if (left.holdsPermit) {
        inFlight.release();
      }
      left.future.deliver(
          Readings.notSent(CommandResult.Kind.RETRY, ResultCode.UNAVAILABLE, reason));
    }
  }

  private void drainInbox() {
    if (wires.isClosed()) {
      refuseInbox("the client is closed");
    } else {
      desk.pump();
    }
  }

  /** On the loop. */
  private void ended(PendingCommand command, CommandResult result) {
    if (command.holdsPermit) {
      command.future.deliver(result, freePermit);
    } else {
      command.future.deliver(result);
    }
  }

  /** Many at once: who waits to submit is woken once for all of them. */
  private void releasePermits() {
    inFlight.release(permitsToRelease.getAndSet(0));
  }

  private <Q, R> void call(
      MethodDescriptor<Q, R> method,
      Supplier<Q> request,
      RetryingCall.Reading<R> reading,
      Consumer<RetryingCall.Ending<R>> whenDone) {
    wires.call(method, request, reading, options.deadlineNanos(), whenDone);
  }

  /** Before the caller learns of it: a session read from then on is not older. */
  private void seen(long logIndex) {
    seenLog.seen(0, logIndex);
  }

  private static CompletableFuture<CommandResult> notSent(
      CommandResult.Kind kind, ResultCode code, String message) {
    return CompletableFuture.completedFuture(Readings.notSent(kind, code, message));
  }
}
