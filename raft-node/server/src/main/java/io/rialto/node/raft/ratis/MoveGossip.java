package io.rialto.node.raft.ratis;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.Moves;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.ratis.filter.RequestFilter;
import io.rialto.proto.cluster.KnownAddresses;
import io.rialto.proto.cluster.MemberMove;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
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

/**
 * Keeps two processes from counting as one member after a move. Every Raft request carries the
 * sender's {@link Moves}, which the receiver stores first. So a node that has an entry from after a
 * move knows the move, and counts no reply from the old address. Thread-safe.
 */
public final class MoveGossip implements ServerInterceptor {
  /** Ratis defines no field with this number. */
  private static final int FIELD = 1_002;

  private final Membership membership;
  private final Moves moves;
  private final FailStop failStop;

  /** The bytes are empty while there are no moves. */
  private record Encoded(List<MemberMove> moves, ByteString bytes) {}

  private volatile Encoded encoded = new Encoded(List.of(), ByteString.EMPTY);

  /** The last moves that were received. They may be fewer than the known ones. */
  private volatile ByteString accepted = ByteString.EMPTY;

  /** This node's own move when Ratis started. One that it has yet to make may follow. */
  private Optional<MemberMove> ownAtStart = Optional.empty();

  private volatile boolean hasHalted;

  public MoveGossip(Membership membership, FailStop failStop) {
    this.membership = membership;
    this.moves = membership.moves();
    this.failStop = failStop;
  }

  /** Comes before Ratis starts. {@code reconnect} runs after each change, and must not block. */
  public void start(Runnable reconnect) {
    ownAtStart = moves.inForce(membership.nodeId());
    moves.onChange(
        () -> {
          haltIfLeftBehind();
          reconnect.run();
        });
  }

  /** Looks each time: a request must have every move that this node's status has shown. */
  private ByteString encode() {
    List<MemberMove> all = moves.stored();
    Encoded latest = encoded;
    if (!latest.moves().equals(all)) {
      byte[] bytes = KnownAddresses.newBuilder().addAllMoves(all).build().toByteArray();
      latest = new Encoded(all, ByteString.copyFrom(bytes));
      encoded = latest;
    }
    return latest.bytes();
  }

  /** Only the directory that waited at the new address has the floor that a move asks for. */
  private void haltIfLeftBehind() {
    String id = membership.nodeId();
    if (hasHalted || moves.inForce(id).equals(ownAtStart)) {
      return;
    }
    Member moved = moves.addressOf(id).orElseThrow();
    if (!moved.raft().equals(membership.self().raft()) || moves.lacksFloor(id)) {
      hasHalted = true;
      failStop.halt(ExitCode.IDENTITY, Moves.leftBehind(moved), null);
    }
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return RequestFilter.startCall(call, headers, next, this::refusal);
  }

  Optional<Status> refusal(Message request) {
    for (ByteString told : request.getUnknownFields().getField(FIELD).getLengthDelimitedList()) {
      if (!told.equals(accepted) && !hasHalted) {
        learn(told);
      }
    }
    return hasHalted
        ? Optional.of(Status.UNAVAILABLE.withDescription(membership.nodeId() + " is halting"))
        : Optional.empty();
  }

  private void learn(ByteString told) {
    try {
      List<MemberMove> all = KnownAddresses.parseFrom(told.toByteArray()).getMovesList();
      moves.learn(all);
      accepted = told;
    } catch (IOException e) {
      hasHalted = true;
      failStop.halt(ExitCode.LOG, "cannot store the members' addresses", e);
    }
  }

  /** The peer at the address of its move, if it has moved. */
  RaftPeer locate(RaftPeer peer) {
    return moves
        .addressOf(peer.getId().toString())
        .map(moved -> RaftPeer.newBuilder(peer).setAddress(moved.raft().toString()).build())
        .orElse(peer);
  }

  /** For one connection: adds the moves to its requests, and fails it once the peer has left. */
  ClientInterceptor callsTo(RaftPeer peer) {
    return new ClientInterceptor() {
      @Override
      public <Q, R> ClientCall<Q, R> interceptCall(
          MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
          @Override
          public void start(Listener<R> listener, Metadata headers) {
            super.start(whileThere(peer, listener), headers);
          }

          @Override
          public void sendMessage(Q request) {
            super.sendMessage(withMoves(request));
          }
        };
      }
    };
  }

  @SuppressWarnings("unchecked")
  <Q> Q withMoves(Q request) {
    ByteString all = encode();
    if (all.isEmpty()) {
      return request;
    }
    UnknownFieldSet field =
        UnknownFieldSet.newBuilder().mergeLengthDelimitedField(FIELD, all).build();
    return (Q) ((Message) request).toBuilder().mergeUnknownFields(field).build();
  }

  /** gRPC fails a call whose listener throws, and delivers none of its further replies. */
  private <R> ClientCall.Listener<R> whileThere(RaftPeer peer, ClientCall.Listener<R> listener) {
    String id = peer.getId().toString();
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onMessage(R reply) {
        Optional<String> now = moves.inForce(id).map(move -> move.getMember().getRaftEndpoint());
        if (now.isPresent() && !now.get().equals(peer.getAddress())) {
          throw Status.UNAVAILABLE
              .withDescription(id + " has moved from " + peer.getAddress() + " to " + now.get())
              .asRuntimeException();
        }
        super.onMessage(reply);
      }
    };
  }
}
