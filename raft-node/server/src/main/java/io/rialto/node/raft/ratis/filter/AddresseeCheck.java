package io.rialto.node.raft.ratis.filter;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node at another's address from answering in that node's name. Ratis compares no ids, and
 * would count such an acknowledgement towards a quorum. Both ends of a connection check, because
 * the other may run an earlier version. Thread-safe.
 */
public final class AddresseeCheck implements ServerInterceptor, ClientInterceptor {
  private static final Logger LOG = LoggerFactory.getLogger(AddresseeCheck.class);

  private final RaftPeerId addressee;
  private final AtomicReference<String> warned = new AtomicReference<>();

  /** The addressee is this node for a server, and the node at the other end for a client. */
  public AddresseeCheck(RaftPeerId addressee) {
    this.addressee = addressee;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return RequestFilter.startCall(call, headers, next, this::misaddressed);
  }

  private Optional<Status> misaddressed(Message request) {
    ByteString named = ((RaftRpcRequestProto) header(request)).getReplyId();
    return named.equals(addressee.toByteString())
        ? Optional.empty()
        : Optional.of(refusal(named, addressee.toByteString()));
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(checking(listener), headers);
      }
    };
  }

  /** gRPC fails a call whose listener throws, and delivers none of its further replies. */
  private <R> ClientCall.Listener<R> checking(ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onMessage(R reply) {
        ByteString signed = ((RaftRpcReplyProto) header(reply)).getReplyId();
        if (!signed.equals(addressee.toByteString())) {
          throw refusal(addressee.toByteString(), signed).asRuntimeException();
        }
        super.onMessage(reply);
      }
    };
  }

  /** Every message between Ratis servers has its header in field 1. */
  public static Object header(Object raftMessage) {
    Message message = (Message) raftMessage;
    return message.getField(message.getDescriptorForType().findFieldByNumber(1));
  }

  private Status refusal(ByteString wanted, ByteString found) {
    String reason =
        "Raft requests for %s reach %s, and do not count: check the address and the data directory of both"
            .formatted(wanted.toStringUtf8(), found.toStringUtf8());
    if (!reason.equals(warned.getAndSet(reason))) {
      LOG.warn("{}", reason);
    }
    return Status.FAILED_PRECONDITION.withDescription(reason);
  }
}
