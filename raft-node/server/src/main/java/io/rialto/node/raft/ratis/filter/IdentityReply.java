package io.rialto.node.raft.ratis.filter;

import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.util.ProtoUtils;

/**
 * Answers a {@code PeerProbe} with this node's id, group and incarnation, as a follower would.
 * Nodes use ReadIndex for nothing else, so the call never reaches Ratis or waits for its threads.
 */
public final class IdentityReply implements ServerInterceptor {
  private static final String METHOD =
      RaftServerProtocolServiceGrpc.getReadIndexMethod().getFullMethodName();

  private final ReadIndexReplyProto reply;
  private final IncarnationCheck incarnations;

  public IdentityReply(RaftGroupMemberId self, IncarnationCheck incarnations) {
    this.incarnations = incarnations;
    reply =
        ReadIndexReplyProto.newBuilder()
            .setServerReply(
                RaftRpcReplyProto.newBuilder()
                    .setReplyId(self.getPeerId().toByteString())
                    .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(self.getGroupId())))
            .build();
  }

  @Override
  @SuppressWarnings("unchecked")
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!call.getMethodDescriptor().getFullMethodName().equals(METHOD)) {
      return next.startCall(call, headers);
    }
    return ServerCalls.<Q, R>asyncUnaryCall(
            (request, replies) -> {
              replies.onNext((R) incarnations.stamp(reply));
              replies.onCompleted();
            })
        .startCall(call, headers);
  }
}
