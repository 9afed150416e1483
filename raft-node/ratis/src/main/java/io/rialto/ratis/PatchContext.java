package io.rialto.ratis;

import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * The patches' state for one Ratis server. They reach it through its state machine. Thread-safe.
 */
public final class PatchContext {
  /** The sender of a pre-vote request that only asks where the log ends. No node has this ID. */
  public static final RaftPeerId PROBE = RaftPeerId.valueOf("(log probe)");

  private final PatchListener listener;
  private final StoredVote vote = new StoredVote();
  private final StoredConfiguration configuration = new StoredConfiguration();
  private final Queue<LogEntryProto> queuedChanges = new ConcurrentLinkedQueue<>();
  private volatile CompletableFuture<Long> lastWrite = CompletableFuture.completedFuture(-1L);
  private volatile String snapshotTransfer;
  private volatile boolean isJoining;
  private volatile Flushes flushes = new Flushes(0, 0);

  /** How often the log was written and fsynced, and how long that took in total. */
  public record Flushes(long count, long nanos) {}

  /** Every state machine of a patched server implements this. */
  public interface Owner {
    PatchContext patchContext();
  }

  public PatchContext(PatchListener listener) {
    this.listener = listener;
  }

  public static PatchContext of(RaftServer.Division server) {
    return of(server.getStateMachine());
  }

  public static PatchContext of(StateMachine stateMachine) {
    return ((Owner) stateMachine).patchContext();
  }

  /** Reports a failure through {@code notifyLogFailed}, which Ratis does only for some writes. */
  public static void reportingFailure(StateMachine stateMachine, CheckedRunnable<IOException> write)
      throws IOException {
    try {
      write.run();
    } catch (IOException e) {
      stateMachine.event().notifyLogFailed(e, null);
      throw e;
    }
  }

  public PatchListener listener() {
    return listener;
  }

  public StoredVote vote() {
    return vote;
  }

  public StoredConfiguration configuration() {
    return configuration;
  }

  /** Whether the node asks to be taken in, and has not applied its promotion yet. */
  public boolean isJoining() {
    return isJoining;
  }

  public void setJoining(boolean joins) {
    isJoining = joins;
  }

  public Flushes flushes() {
    return flushes;
  }

  /** Only the log writer calls this. */
  public void flushed(long nanos) {
    Flushes before = flushes;
    flushes = new Flushes(before.count() + 1, before.nanos() + nanos);
  }

  /** Completes when every entry that the log has accepted so far is durable. */
  public CompletableFuture<Long> lastWrite() {
    return lastWrite;
  }

  /** Comes before the entry is queued for the log writer. */
  public void queuing(LogEntryProto entry) {
    if (entry.getConfigurationEntry().getOldPeersCount() > 0) {
      queuedChanges.add(entry);
    }
  }

  /** The log writer calls this before each task, so that no lock is held during the fsync. */
  public void announceChanges() throws IOException {
    while (!queuedChanges.isEmpty()) {
      listener.changingMembers(queuedChanges.remove());
    }
  }

  public void queued(CompletableFuture<Long> write) {
    lastWrite = write;
  }

  public void beginSnapshotTransfer(String requestId) {
    snapshotTransfer = requestId;
  }

  public boolean isLatestSnapshotTransfer(String requestId) {
    return requestId.equals(snapshotTransfer);
  }
}
