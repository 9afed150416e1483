package io.rialto.node.raft.ratis.filter;

import io.rialto.node.member.Membership;
import io.rialto.node.member.OwnCluster;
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
 * Keeps the Raft requests of another incarnation from Ratis and from {@code FloorGossip}. The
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
  public static long stampOf(Message message) {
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
    long stamp = stampOf(request);
    if (stamp == cluster.incarnation() && !cluster.isFounding()) {
      return Optional.empty();
    }
    String sender = sender(request);
    if ((stamp == 0 || cluster.isFounding()) && isFromOutsider(request, sender)) {
      return Optional.of(outsiderRefusal(sender));
    }
    if (cluster.includes(sender, stamp)) {
      return Optional.empty();
    }
    return Optional.of(
        Status.FAILED_PRECONDITION.withDescription(
            membership.nodeId() + " belongs to another cluster"));
  }

  private Status outsiderRefusal(String sender) {
    String cause =
        "%s is not among the members that %s knows, and is ignored. If it was removed, or is left over from another cluster, stop it. If it is a member, %s"
            .formatted(
                sender,
                membership.nodeId(),
                cluster.isFounding() ? "restart " + membership.nodeId() : "upgrade it");
    cluster.ignored(sender, cause);
    return Status.FAILED_PRECONDITION.withDescription(cause);
  }

  /**
   * Where the incarnations cannot be compared, a node that this one has never heard of gets no
   * vote. As a leader it is followed, since any node but a sole founder may lag behind its join.
   */
  private boolean isFromOutsider(Message request, String sender) {
    return (request instanceof RequestVoteRequestProto
            || (cluster.isFounding() && membership.others().isEmpty()))
        && !membership.has(sender)
        && !membership.formerIds().contains(sender)
        && !sender.equals(PatchContext.PROBE.toString());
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
