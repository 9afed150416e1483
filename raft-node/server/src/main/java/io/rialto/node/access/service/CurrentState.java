package io.rialto.node.access.service;

import io.rialto.node.ingress.reads.ReadCaller;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Linearizable reads for the call that this thread answers. Thread-safe. */
record CurrentState(ReplicatedMachine machine, Reads reads, ReadThreads threads) {

  <T> CompletableFuture<T> read(Function<StateView, T> query) {
    return after(reads.whenCurrent(), query);
  }

  /** For checks before a change, which the sequencer refuses in a dispute unless it is needed. */
  <T> CompletableFuture<T> readAlsoInDispute(Function<StateView, T> query) {
    return after(reads.afterBarrier(), query);
  }

  private <T> CompletableFuture<T> after(
      CompletableFuture<Void> barrier, Function<StateView, T> query) {
    CompletableFuture<T> found = new CompletableFuture<>();
    return threads
        .point(
            ReadCaller.current(),
            barrier,
            () -> {
              try (StateView view = machine.view()) {
                found.complete(query.apply(view));
              }
            })
        .thenCompose(done -> found);
  }
}
