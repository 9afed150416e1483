package io.rialto.client.sdk;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.TradingGrpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Commands and reads that need no session. Each is retried until its deadline. Thread-safe. */
final class SessionlessCalls {

  private final ClientOptions options;
  private final Wires wires;
  private final ResultThread resultThread;
  private final SeenLog seenLog;
  private final SessionlessCommands commands;
  private final UnknownRequests unknownRequests = new UnknownRequests();

  SessionlessCalls(
      ClientOptions options,
      Wires wires,
      ResultThread resultThread,
      SeenLog seenLog,
      int commandsMax) {
    this.options = options;
    this.wires = wires;
    this.resultThread = resultThread;
    this.seenLog = seenLog;
    this.commands = new SessionlessCommands(commandsMax, resultThread, seenLog);
  }

  CompletableFuture<CommandResult> request(String requestId, Command command) {
    RequestId id = requestId.isEmpty() ? new RequestId.Dated() : new RequestId.Given(requestId);
    return send(id, command, options.deadlineNanos());
  }

  CompletableFuture<CommandResult> requestIdempotent(Command command) {
    long nanosMax = ClientLimits.CALL_RETRY_MILLIS_MAX * Wires.NANOS_PER_MILLI;
    return send(new RequestId.Given(""), command, Math.min(options.deadlineNanos(), nanosMax));
  }

  private CompletableFuture<CommandResult> send(RequestId id, Command command, long deadlineNanos) {
    return commands.send(wires, unknownRequests, id, command, deadlineNanos);
  }

  Duration safeToRepeatFor(String requestId) {
    return Duration.ofMillis(
        unknownRequests.millisLeft(requestId).orElseGet(wires.requestRetention()::retryMillisMax));
  }

  CompletableFuture<SummaryReply> summary(String user, Consistency consistency) {
    ResultFuture<SummaryReply> future = new ResultFuture<>(resultThread);
    SummaryRead read = new SummaryRead(user, consistency, seenLog);
    wires.call(
        TradingGrpc.getSummaryMethod(),
        read::request,
        read::answered,
        options.deadlineNanos(),
        ending -> future.deliver(Readings.summaryReply(ending)));
    return future;
  }

  CompletableFuture<QueryReply> query(TypedQuery query, Consistency consistency) {
    ResultFuture<QueryReply> future = new ResultFuture<>(resultThread);
    QueryRead read = new QueryRead(query, consistency, seenLog);
    wires.call(
        TradingGrpc.getQueryMethod(),
        read::request,
        read::answered,
        options.deadlineNanos(),
        ending -> future.deliver(Readings.queryReply(ending)));
    return future;
  }

  CompletableFuture<QueryReply> query(TypedQuery query, Consistency consistency, Duration wait) {
    QueryRead read = new QueryRead(query, consistency, seenLog);
    return new WaitingQuery(wires, options, read, wait, resultThread).start();
  }
}
