package io.rialto.node.raft.noop;

import io.rialto.node.raft.ratis.SnapshotSource;
import io.rialto.ratis.PatchContext;
import io.rialto.ratis.PatchListener;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** Takes every entry and does nothing with it. */
public final class NoopMachine extends BaseStateMachine
    implements PatchContext.Owner, SnapshotSource {
  private final PatchContext context = new PatchContext(new PatchListener() {});

  @Override
  public PatchContext patchContext() {
    return context;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    context.vote().open(storage.getStorageDir().getCurrentDir().toPath());
    context.configuration().load(storage.getStorageDir().getCurrentDir().toPath());
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(Message.EMPTY);
  }
}
