package io.rialto.client.sdk;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ResultCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Hands the session's commands from their callers to the {@link CommandDesk}, and their results
 * back. It applies backpressure: a command holds a permit until its result is delivered.
 * Thread-safe.
 */
final class Submissions {

  private final ClientOptions options;
  private final Wires wires;
  private final ResultThread resultThread;
  private final CommandDesk desk;
  private final Semaphore inFlight;
  private final AtomicInteger permitsToRelease = new AtomicInteger();
  private final Inbox inbox = new Inbox();
  private final AtomicLong submits = new AtomicLong();
  private final Runnable freePermit = permitsToRelease::incrementAndGet;
  private final AtomicBoolean closed = new AtomicBoolean();

  Submissions(ClientOptions options, Wires wires, SeenLog seenLog) {
    this.options = options;
    this.wires = wires;
    this.resultThread = new ResultThread(wires.scheduler(), this::releasePermits);
    this.desk = new CommandDesk(wires, inbox, seenLog, this::ended);
    this.inFlight = new Semaphore(options.commandsInFlightMax());
  }

  ResultThread resultThread() {
    return resultThread;
  }

  CommandDesk desk() {
    return desk;
  }

  CompletableFuture<CommandResult> submit(Command command) {
    return accept(command).future;
  }

  private PendingCommand accept(Command command) {
    Optional<String> fault = Readings.whyNotSent(command);
    if (fault.isPresent()) {
      return refused(
          command, CommandResult.Kind.REJECTED, ResultCode.INVALID_ARGUMENT, fault.get());
    }
    if (wires.accepted().isClosing()) {
      return refusedAsClosed(command);
    }
    long deadlineNanos = wires.now() + options.deadlineNanos();
    boolean permit;
    try {
      permit =
          resultThread.isCurrent()
              ? inFlight.tryAcquire(permitsOf(command))
              : inFlight.tryAcquire(
                  permitsOf(command), options.deadlineNanos(), TimeUnit.NANOSECONDS);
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
    if (!wires.accepted().accept(options.deadlineMillis())) {
      inFlight.release(permit ? permitsOf(command) : 0);
      return refusedAsClosed(command);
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

  private int permitsOf(Command command) {
    return SessionlessCommands.permitsOf(command, options.commandsInFlightMax());
  }

  private PendingCommand refusedAsClosed(Command command) {
    return refused(
        command, CommandResult.Kind.RETRY, ResultCode.UNAVAILABLE, "the client is closed");
  }

  private PendingCommand refused(
      Command command, CommandResult.Kind kind, ResultCode code, String message) {
    return PendingCommand.over(command, Readings.notSent(kind, code, message), resultThread);
  }

  CommandResult execute(Command command) {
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

  boolean isClosed() {
    return closed.get();
  }

  /** Refuses further commands; false if it did so already. */
  boolean markClosed() {
    return closed.compareAndSet(false, true);
  }

  /** Ends as retry the commands that the loop has not taken yet. */
  void refuseInbox(String reason) {
    for (PendingCommand left : inbox.take()) {
      if (left.holdsPermit) {
        inFlight.release(permitsOf(left.command));
      }
      left.future.deliver(
          Readings.notSent(CommandResult.Kind.RETRY, ResultCode.UNAVAILABLE, reason));
      wires.accepted().ended();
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
      int permits = permitsOf(command.command);
      command.future.deliver(
          result, permits == 1 ? freePermit : () -> permitsToRelease.addAndGet(permits));
    } else {
      command.future.deliver(result);
    }
    wires.accepted().ended();
  }

  /** Many at once: who waits to submit is woken once for all of them. */
  private void releasePermits() {
    inFlight.release(permitsToRelease.getAndSet(0));
  }
}
