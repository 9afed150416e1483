package io.rialto.client.sdk;

import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ResultCode;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Starts commands without a session, with backpressure: each holds a permit until its result is
 * delivered. Thread-safe.
 */
final class SessionlessCommands {
  private static final String PROPERTY = "rialto.sessionlessCommandsMax";

  private final int permitsMax;
  private final Semaphore free;
  private final ResultThread resultThread;
  private final SeenLog seenLog;

  SessionlessCommands(int permitsMax, ResultThread resultThread, SeenLog seenLog) {
    this.permitsMax = permitsMax;
    free = new Semaphore(permitsMax);
    this.resultThread = resultThread;
    this.seenLog = seenLog;
  }

  /** From a system property, since the released record {@link ClientOptions} cannot grow. */
  static int bound(ClientOptions options, Properties system) {
    String given = system.getProperty(PROPERTY);
    if (given == null) {
      return Math.max(ClientLimits.SESSIONLESS_COMMANDS_MAX, options.commandsInFlightMax());
    }
    if (!given.matches("[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException(
          PROPERTY + " must be a number from 1 to 999999999, not " + given);
    }
    return Integer.parseInt(given);
  }

  /** Beyond the bound a caller waits, a continuation passes, and a gateway's call is refused. */
  CompletableFuture<CommandResult> send(
      Wires wires, UnknownRequests unknown, RequestId id, Command command, long deadlineNanos) {
    Optional<String> fault = Readings.whyNotSent(command);
    if (fault.isPresent()) {
      return CompletableFuture.completedFuture(
          Readings.notSent(CommandResult.Kind.REJECTED, ResultCode.INVALID_ARGUMENT, fault.get()));
    }
    long endNanos = wires.now() + deadlineNanos;
    boolean isContinuation = !wires.isGateway() && resultThread.isCurrent();
    int wanted = permitsOf(command, permitsMax);
    boolean hasPermits =
        free.tryAcquire(wanted)
            || (!wires.isGateway() && !isContinuation && await(wanted, deadlineNanos));
    RequestCall call = new RequestCall(wires, unknown, id, command);
    if (!hasPermits && !isContinuation) {
      return CompletableFuture.completedFuture(
          call.refuse(
              "not sent: the client has reached its limit of "
                  + permitsMax
                  + " commands without a session"));
    }
    ResultFuture<CommandResult> future = new ResultFuture<>(resultThread);
    call.start(
        endNanos - wires.now(),
        result -> {
          // Before the caller learns of it, so that a later session read is not older.
          seenLog.seen(0, result.reply().getLogIndex());
          future.deliver(result, () -> free.release(hasPermits ? wanted : 0));
        });
    return future;
  }

  /** One for each 2 KB, so that a limit of commands also bounds their bytes. */
  static int permitsOf(Command command, int permitsMax) {
    int permits = 1 + (command.getCall().getBody().size() - 1) / ShapeLimits.CALL_BYTES_MAX;
    return Math.max(1, Math.min(permits, permitsMax));
  }

  private boolean await(int permits, long nanos) {
    try {
      return free.tryAcquire(permits, nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
