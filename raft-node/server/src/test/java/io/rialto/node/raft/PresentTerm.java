package io.rialto.node.raft;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.proto.log.LogEntry;
import java.util.concurrent.CompletableFuture;

/** Appends a test's entry in whatever term the node is in. */
public final class PresentTerm {

  private PresentTerm() {}

  public static CompletableFuture<EntryResult> submit(ReplicatedMachine machine, LogEntry entry) {
    return machine.submit(entry, machine.leadership().term());
  }
}
