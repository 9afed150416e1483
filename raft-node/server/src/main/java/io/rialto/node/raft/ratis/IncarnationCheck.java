package io.rialto.node.raft.ratis;

import io.rialto.node.ops.Membership;
import io.rialto.node.ops.OwnCluster;
import io.rialto.ratis.PatchContext;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Keeps the Raft requests of another incarnation from Ratis and from {@link FloorGossip}. The
 * sender gets an error instead of a reply, so neither side learns a term or counts the other. Each
 * request is stamped, because a node may learn its incarnation while a stream is open. Thread-safe.
 */
public final class IncarnationCheck implements ServerInterceptor, ClientInterceptor {
  /** Ratis defines no field with this number, so earlier releases ignore it. */
  private static final int FIELD = 1_001;

  private final Membership membership;
  private final OwnCluster cluster;

  public IncarnationCheck(Membership membership) {
    this.membership = membership;
    cluster = membership.cluster();
  }

  /** Adds this node's incarnation to a message of Ratis. */
  @SuppressWarnings("unchecked")
  <M> M stamp(M message) {
    long own = cluster.incarnation();
    if (own == 0) {
      return message;
    }
    UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder().addFixed64(own).build();
    UnknownFieldSet fields = UnknownFieldSet.newBuilder().addField(FIELD, field).build();
    return (M) ((Message) message).toBuilder().mergeUnknownFields(fields).build();
  }

  /** 0 if the sender does not know its incarnation, or runs 0.3.0 or an earlier release. */
  static long stampOf(Message message) {
    List<Long> stamps = message.getUnknownFields().getField(FIELD).getFixed64List();
    return stamps.isEmpty() ? 0 : stamps.get(0);
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void sendMessage(Q request) {
        super.sendMessage(stamp(request));
      }
    };
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return RequestFilter.startCall(call, headers, next, this::refusal);
  }

  Optional<Status> refusal(Message request) {
    if (stampOf(request) == cluster.incarnation()) {
      return Optional.empty();
    }

    if (!disturbsFounding(request) && cluster.includes(sender(request), stampOf(request))) {
      return Optional.empty();
    }
    return Optional.of(
        Status.FAILED_PRECONDITION.withDescription(
            membership.nodeId() + " belongs to another cluster"));
  }

  /**
   * Founders would elect a node that is left over from a former cluster on their hosts. They follow
   * any leader, since they may lag behind its join, unless they are the only founder.
   */
  private boolean disturbsFounding(Message request) {
    return cluster.isFounding()
        && (mayBeLeftOver(request) || membership.others().isEmpty())
        && !sender(request).equals(PatchContext.PROBE.toString());
  }

  /**
   * Whether a node that is no member asks for a vote, and the incarnations do not show that it is
   * of this cluster. It may also have joined by an entry that this node lacks.
   */
  public boolean mayBeLeftOver(Message request) {
    return request instanceof RequestVoteRequestProto
        && stampOf(request) != cluster.incarnation()
        && !membership.has(sender(request));
  }

  private static String sender(Message request) {
    return ((RaftRpcRequestProto) AddresseeCheck.header(request)).getRequestorId().toStringUtf8();
  }
}
