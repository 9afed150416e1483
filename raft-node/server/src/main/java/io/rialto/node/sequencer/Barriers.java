package io.rialto.node.sequencer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Callers who wait for an entry that is not submitted yet. Used by the sequencer's thread. */
final class Barriers {
  private List<CompletableFuture<Void>> waiting = new ArrayList<>();

  void add(CompletableFuture<Void> barrier) {
    waiting.add(barrier);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  List<CompletableFuture<Void>> takeAll() {
    List<CompletableFuture<Void>> taken = waiting;
    waiting = new ArrayList<>();
    return taken;
  }

  static void fail(List<CompletableFuture<Void>> barriers, Refusal refusal) {
    barriers.forEach(barrier -> barrier.completeExceptionally(new RefusedException(refusal)));
  }
}
