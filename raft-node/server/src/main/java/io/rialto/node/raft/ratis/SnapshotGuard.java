package io.rialto.node.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Lets Ratis install a snapshot only over a flushed log that ends before the snapshot.
 *
 * <p>Ratis 3.3.0 keeps a log that reaches beyond the snapshot, but rewinds its writer to the
 * snapshot's index. If that log matches the leader's, the next append fails. If it does not, a
 * deposed leader's entries stay in it, below the commit index. So this follows section 7 of the
 * Raft paper: a matching log is committed up to the snapshot, which Ratis then skips, and a
 * conflicting one is truncated. Both are safe whoever sends, because a snapshot holds only
 * committed entries. Must run inside {@link EntriesInTurn}.
 */
public final class SnapshotGuard implements GrpcServices.Customizer, ServerInterceptor {
  private static final long FLUSH_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final GrpcServices.Customizer others;
  private final CheckedSupplier<RaftServer.Division, IOException> division;

  public SnapshotGuard(
      GrpcServices.Customizer others, CheckedSupplier<RaftServer.Division, IOException> division) {
    this.others = others;
    this.division = division;
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    return others.customize(builder, types).intercept(this);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      @Override
      public void onMessage(Q message) {
        if (message instanceof InstallSnapshotRequestProto install && install.hasSnapshotChunk()) {
          try {
            prepare(division.get(), install.getSnapshotChunk());
          } catch (IOException e) {
            // This ends the call, and the leader sends the snapshot again.
            throw new UncheckedIOException(e);
          }
        }
        super.onMessage(message);
      }
    };
  }

  private static void prepare(RaftServer.Division server, SnapshotChunkProto chunk)
      throws IOException {
    RaftLog log = server.getRaftLog();
    TermIndex snapshot = TermIndex.valueOf(chunk.getTermIndex());
    synchronized (server) {
      if (server.getInfo().isLeader() || log.getLastCommittedIndex() >= snapshot.getIndex()) {
        return;
      }
      if (chunk.getDone()) {
        awaitFlush(log);
      }
      TermIndex own = log.getTermIndex(snapshot.getIndex());
      if (snapshot.equals(own)) {
        log.updateCommitIndex(snapshot.getIndex(), snapshot.getTerm(), false);
      } else if (own != null && chunk.getDone()) {
        log.truncate(snapshot.getIndex()).join();
      }
    }
  }

  /** An install discards the writes that are queued, and races with the one in progress. */
  private static void awaitFlush(RaftLog log) throws IOException {
    TermIndex last = log.getLastEntryTermIndex();
    long start = System.nanoTime();
    while (last != null && log.getFlushIndex() < last.getIndex()) {
      if (System.nanoTime() - start > FLUSH_WAIT_NANOS) {
        throw new IOException("a snapshot cannot be installed until the log is flushed");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
