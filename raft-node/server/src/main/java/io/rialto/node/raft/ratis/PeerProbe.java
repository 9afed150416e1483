package io.rialto.node.raft.ratis;

import com.google.common.base.Ascii;
import io.rialto.node.member.Member;
import io.rialto.node.member.OwnCluster;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.raft.ratis.filter.IncarnationCheck;
import io.rialto.node.transport.CertificateFailure;
import io.rialto.node.transport.TransportLimits;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.util.ProtoUtils;

/**
 * Asks who listens at a peer's Raft address, on a connection that Ratis does not share.
 *
 * <p>The question is a ReadIndex request without a read, which {@code IdentityReply} answers. For
 * one thread.
 */
final class PeerProbe implements AutoCloseable {
  /** Checks on one connection, before a new one has to succeed. */
  private static final int PEER_CHECKS_PER_CONNECTION_MAX = 30;

  private static final Pattern NO_SUCH_GROUP = Pattern.compile("(\\S+): group-\\w+ not found\\.");

  private final RaftGroupMemberId self;
  private final OwnCluster cluster;
  private final String peer;
  private final String address;
  private final GrpcTlsConfig tls;
  private SslContext ssl;
  private ManagedChannel channel;
  private int checks;

  /** The TLS settings are null for plaintext. */
  PeerProbe(
      RaftGroupMemberId self, OwnCluster cluster, String peer, String address, GrpcTlsConfig tls) {
    this.self = self;
    this.cluster = cluster;
    this.peer = peer;
    this.address = address;
    this.tls = tls;
  }

  /** Why the peer was not reached, in one line; empty if it was. Blocks. */
  Optional<String> check() {
    Optional<String> error;
    try {
      connect();
      error = identify();
    } catch (UnknownHostException e) {
      error = Optional.of("the host name is unknown");
    } catch (RuntimeException e) {
      error = CertificateFailure.of(e).or(() -> Optional.of(describe(e)));
    }
    // An open connection outlives a new firewall rule or an expired certificate, but an election
    // may need a new one. After a failure, a new channel has no backoff to wait for.
    if (error.isPresent() || ++checks >= PEER_CHECKS_PER_CONNECTION_MAX) {
      close();
    }
    return error.map(
        text ->
            Ascii.truncate(
                text.replaceAll("\\p{Cntrl}+", " "), RaftLimits.PEER_ERROR_LENGTH_MAX, "..."));
  }

  private void connect() throws UnknownHostException {
    if (channel != null) {
      return;
    }
    // gRPC would log a warning for each channel whose name does not resolve.
    InetAddress.getAllByName(Member.Address.parse(address).host());
    if (tls != null && ssl == null) {
      ssl = GrpcUtil.buildSslContextForClient(tls);
    }
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(address)
            .proxyDetector(target -> null)
            .withOption(
                ChannelOption.CONNECT_TIMEOUT_MILLIS, TransportLimits.PEER_CONNECT_MILLIS_MAX);
    channel = (tls == null ? builder.usePlaintext() : builder.sslContext(ssl)).build();
  }

  private Optional<String> identify() {
    try {
      ReadIndexReplyProto stamped = ask();
      RaftRpcReplyProto reply = stamped.getServerReply();
      String found = reply.getReplyId().toStringUtf8();
      return mismatch(
          found,
          cluster.includes(found, IncarnationCheck.stampOf(stamped))
              && reply.getRaftGroupId().getId().equals(self.getGroupId().toByteString()));
    } catch (StatusRuntimeException e) {
      return mismatch(nodeWithoutGroup(e).orElseThrow(() -> e), false);
    }
  }

  private static Optional<String> nodeWithoutGroup(StatusRuntimeException refusal) {
    return Optional.ofNullable(refusal.getStatus().getDescription())
        .map(NO_SUCH_GROUP::matcher)
        .filter(Matcher::matches)
        .map(match -> match.group(1));
  }

  private Optional<String> mismatch(String found, boolean isOfThisCluster) {
    if (!isOfThisCluster) {
      return Optional.of(found + " of another cluster answers there");
    }
    return found.equals(peer) ? Optional.empty() : Optional.of(found + " answers there");
  }

  private ReadIndexReplyProto ask() {
    RaftRpcRequestProto.Builder header =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(self.getPeerId().toByteString())
            .setReplyId(ByteString.copyFromUtf8(peer))
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(self.getGroupId()));
    return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(RaftLimits.PEER_CHECK_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .readIndex(ReadIndexRequestProto.newBuilder().setServerRequest(header).build());
  }

  private static String describe(RuntimeException failure) {
    return switch (Status.fromThrowable(failure).getCode()) {
      case DEADLINE_EXCEEDED ->
          "no answer within "
              + Duration.ofMillis(RaftLimits.PEER_CHECK_MILLIS_MAX).toSeconds()
              + " s";
      case UNIMPLEMENTED -> "it is not a Raft port, and may be a client port";
      default -> {
        String reasons = Reasons.of(failure.getCause() == null ? failure : failure.getCause());
        yield reasons.contains("Connection refused") ? "connection refused" : reasons;
      }
    };
  }

  /** Closes the connection; the next check opens another. */
  @Override
  public void close() {
    if (channel != null) {
      channel.shutdownNow();
      channel = null;
      checks = 0;
    }
  }
}
