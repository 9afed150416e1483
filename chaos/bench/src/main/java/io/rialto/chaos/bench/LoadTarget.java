package io.rialto.chaos.bench;

import io.rialto.client.sdk.CommandResult;
import java.util.function.Consumer;

/** What one load client sends to. One thread at a time calls {@link #send}. */
interface LoadTarget extends AutoCloseable {

  /** The most requests that may be in flight; the caller enforces it. */
  int requestsInFlightMax();

  /** The most commands in one request. */
  default int commandsPerRequestMax() {
    return 1;
  }

  /**
   * Sends one request.
   *
   * @param first the number of its first command, from 0
   * @param count its commands
   * @param ended receives the result once, on any thread
   */
  void send(long first, int count, Consumer<CommandResult.Kind> ended);

  @Override
  void close();
}
