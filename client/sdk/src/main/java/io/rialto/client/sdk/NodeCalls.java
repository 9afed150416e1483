package io.rialto.client.sdk;

import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Calls to one node that is named, and to no other: tried once, never forwarded. Thread-safe. */
final class NodeCalls {

  private final Wires wires;
  private final ResultThread resultThread;

  NodeCalls(Wires wires, ResultThread resultThread) {
    this.wires = wires;
    this.resultThread = resultThread;
  }

  /**
   * @return fails with {@link IOException} if the node refuses or does not answer
   */
  <Q, R> CompletableFuture<R> send(
      String endpoint, MethodDescriptor<Q, R> method, Q request, long timeoutMillis) {
    Channels.address(endpoint);
    ResultFuture<R> future = new ResultFuture<>(resultThread);
    Deadline deadline = wires.deadlineAfter(timeoutMillis);
    wires.loop().execute(() -> start(endpoint, method, request, deadline, future));
    return future;
  }

  private <Q, R> void start(
      String endpoint,
      MethodDescriptor<Q, R> method,
      Q request,
      Deadline deadline,
      ResultFuture<R> future) {
    Runnable abandonment = () -> future.deliverFailure(new IOException("the client was closed"));
    if (wires.isClosed()) {
      abandonment.run();
      return;
    }
    wires.whenClosed(abandonment);
    long begunNanos = wires.now();
    UnaryCall.start(
        wires.channels().to(endpoint),
        method,
        request,
        deadline,
        answer -> {
          wires.forget(abandonment);
          if (answer.reply() != null) {
            future.deliver(answer.reply());
          } else if (answer.status().getCode() == Status.Code.UNAUTHENTICATED
              && wires.identity().renew(begunNanos)) {
            start(endpoint, method, request, deadline, future);
          } else {
            String reason = endpoint + ": " + Wires.describe(answer.status());
            future.deliverFailure(new IOException(reason));
          }
        });
  }
}
