package io.rialto.node.raft.ratis;

import java.util.EnumSet;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/**
 * Keeps a follower from committing an entry that it has not compared with the leader's.
 *
 * <p>Ratis 3.3.1 reads an append request without a previous entry as if entry 0 matched. A follower
 * that holds entry 0 of a deposed leader then commits it, and refuses the new leader's log for
 * ever.
 */
public final class CommitIndexGuard implements GrpcServices.Customizer, ServerInterceptor {
  private final GrpcServices.Customizer others;

  public CommitIndexGuard(GrpcServices.Customizer others) {
    this.others = others;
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
      @SuppressWarnings("unchecked")
      public void onMessage(Q message) {
        super.onMessage(
            message instanceof AppendEntriesRequestProto append ? (Q) guarded(append) : message);
      }
    };
  }

  private static AppendEntriesRequestProto guarded(AppendEntriesRequestProto append) {
    if (append.hasPreviousLog()) {
      return append;
    }
    int count = append.getEntriesCount();
    long matched = count == 0 ? RaftLog.INVALID_LOG_INDEX : append.getEntries(count - 1).getIndex();
    return append.toBuilder().setLeaderCommit(Math.min(append.getLeaderCommit(), matched)).build();
  }
}
