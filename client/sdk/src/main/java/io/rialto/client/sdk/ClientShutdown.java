package io.rialto.client.sdk;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Ends a {@link RialtoClient} that is closed or whose loop has failed: first what is in flight,
 * then the session (unless the loop failed), then the connections. Results are delivered meanwhile.
 * Thread-safe.
 */
final class ClientShutdown {

  private final Wires wires;
  private final Submissions submissions;

  /** Nothing is in flight any more, and nothing new begins. */
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  private final CompletableFuture<Void> disconnected = new CompletableFuture<>();

  ClientShutdown(Wires wires, Submissions submissions) {
    this.wires = wires;
    this.submissions = submissions;
  }

  /** Until when an abort that begins now waits for results: as long as for the session's end. */
  static long deadlineNanos(Wires wires) {
    return wires.now() + ClientLimits.END_SESSION_MILLIS_MAX * Wires.NANOS_PER_MILLI;
  }

  void abort() {
    long deadlineNanos = deadlineNanos(wires);
    beginAbort();
    ended.join();
    try {
      disconnected.get();
      submissions.resultThread().awaitDelivery(deadlineNanos);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException failed) {
      throw new IllegalStateException("a client disconnects, whatever happens", failed);
    }
  }

  void beginAbort() {
    wires
        .loop()
        .execute(
            () -> {
              if (endAll("the client was closed")) {
                submissions.desk().sessions().end(this::disconnect);
              }
            });
  }

  /** On the loop. Whatever failed, the session may still be needed to find out what it did. */
  void broken(Throwable failure) {
    try {
      endAll("the client failed: " + failure);
    } finally {
      disconnect();
    }
  }

  /** On the loop; false if it was done before. */
  private boolean endAll(String reason) {
    if (!submissions.markClosed()) {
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
      submissions.desk().close(reason);
    } finally {
      submissions.refuseInbox(reason);
      ended.complete(null);
    }
  }

  private void disconnect() {
    wires.disconnect();
    wires.loop().shutdown();
    disconnected.complete(null);
  }
}
