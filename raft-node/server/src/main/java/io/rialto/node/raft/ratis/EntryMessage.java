package io.rialto.node.raft.ratis;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.raft.NotReplicatedException;
import io.rialto.proto.log.LogEntry;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * An entry on its way through this node's engine, with its parsed form and the place where its
 * result is awaited: on the leader nothing is parsed twice, and results are handed over in memory.
 */
public final class EntryMessage implements Message {
  private final LogEntry entry;
  private final long term;
  private final ByteString content;
  private final CompletableFuture<EntryResult> result = new CompletableFuture<>();

  public EntryMessage(LogEntry entry, long term) {
    this.entry = entry;
    this.term = term;
    // The engine's own, renamed protobuf shares the array.
    this.content = UnsafeByteOperations.unsafeWrap(entry.toByteArray());
  }

  public LogEntry entry() {
    return entry;
  }

  /** Keeps the entry out of the log in any other term than its own. The leader stays. */
  public void requireTerm(long current) throws StateMachineException {
    if (current != term) {
      String reason = "there has been an election meanwhile";
      result.completeExceptionally(new NotReplicatedException(reason, false, null));
      throw new StateMachineException(reason, /* leaderShouldStepDown= */ false);
    }
  }

  public CompletableFuture<EntryResult> result() {
    return result;
  }

  @Override
  public ByteString getContent() {
    return content;
  }
}
