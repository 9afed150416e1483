package io.rialto.node.backup;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.rialto.node.ops.Limits;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CertificateRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.cluster.BackupTakenRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.ClusterGrpc.ClusterBlockingStub;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster's nodes, as an administrator reaches them. For one thread. */
final class Nodes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Nodes.class);
  private static final long ANSWER_MILLIS_MAX = 5_000;
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private final List<String> endpoints;
  private final ChannelCredentials credentials;
  private final boolean hasCertificate;
  private final Metadata logIn = new Metadata();

  /** Where this has logged in by itself; null if it has not. */
  private String loggedInAt;

  private final Map<String, ManagedChannel> channels = new LinkedHashMap<>();

  /**
   * @param endpoints public addresses of some of them, host:port
   * @param tls where their authority's certificate is; null if they speak plain text. With a
   *     client's certificate there, its user logs in for as long as this is open
   * @param token of a log-in that is used where there is no such certificate; null or empty for
   *     none
   */
  Nodes(List<String> endpoints, Path tls, String token) throws IOException {
    this.endpoints = endpoints;
    this.credentials =
        tls == null ? InsecureChannelCredentials.create() : new TlsFolder(tls).ofClient();
    this.hasCertificate = tls != null && new TlsFolder(tls).hasClient();
    if (token != null && !token.isEmpty() && !hasCertificate) {
      logIn.put(AUTHORIZATION, "Bearer " + token);
    }
  }

  /** A node, and where it is. */
  record Node(String endpoint, NodeStatus status) {}

  ClusterBlockingStub calls(String endpoint) {
    return ClusterGrpc.newBlockingStub(channel(endpoint))
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(logIn));
  }

  private ManagedChannel channel(String endpoint) {
    ManagedChannel channel =
        channels.computeIfAbsent(
            endpoint,
            address ->
                NettyChannelBuilder.forTarget(address, credentials)
                    // An HTTP proxy that is set for a machine's programs leads out of it.
                    .proxyDetector(target -> null)
                    .keepAliveTime(2L * Limits.KEEP_ALIVE_SECONDS_MIN, TimeUnit.SECONDS)
                    .build());
    channel.resetConnectBackoff();
    return channel;
  }

  /**
   * The members that answer and are ready: the one that was asked last time first, if it follows,
   * since what it sends is mostly there already; then other followers, then the leader.
   *
   * @param before that node's id, or empty
   * @throws IOException if none is ready; says why
   */
  List<Node> toAsk(String before) throws IOException {
    Map<String, Node> ready = new LinkedHashMap<>();
    List<String> reasons = new ArrayList<>();
    List<String> known = new ArrayList<>(endpoints);
    for (int i = 0; i < known.size(); i++) {
      String endpoint = known.get(i);
      try {
        NodeStatus status = status(endpoint);
        status.getMembersList().stream()
            .map(Member::getEndpoint)
            .filter(member -> !known.contains(member))
            .forEach(known::add);
        if (status.getReady()) {
          ready.putIfAbsent(status.getNodeId(), new Node(endpoint, status));
        } else {
          reasons.add(status.getNodeId() + " is not ready");
        }
      } catch (StatusRuntimeException silent) {
        reasons.add(endpoint + ": " + reason(silent));
      }
    }
    if (ready.isEmpty()) {
      throw new IOException("no node is ready: " + String.join("; ", reasons));
    }
    if (hasCertificate && loggedInAt == null) {
      logInAtLeader(ready.values());
    }
    return ready.values().stream()
        .sorted(
            Comparator.comparing((Node node) -> node.status().getRole() == Role.LEADER)
                .thenComparing(node -> !node.status().getNodeId().equals(before)))
        .toList();
  }

  /** Only the leader can say who has shown a certificate. */
  private void logInAtLeader(Collection<Node> members) throws IOException {
    String leader =
        members.stream()
            .filter(node -> node.status().getRole() == Role.LEADER)
            .map(Node::endpoint)
            .findFirst()
            .orElseThrow(
                () -> new IOException("no node leads, and a certificate is for the leader"));
    try {
      LogInReply reply =
          AccessGrpc.newBlockingStub(channel(leader))
              .withDeadlineAfter(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .logInWithCertificate(CertificateRequest.getDefaultInstance());
      if (reply.getCode() != ResultCode.OK) {
        throw new IOException("the log-in was refused: " + reply.getMessage());
      }
      logIn.put(AUTHORIZATION, "Bearer " + reply.getToken());
      loggedInAt = leader;
    } catch (StatusRuntimeException e) {
      throw new IOException(leader + " answers no log-in: " + reason(e), e);
    }
  }

  private void logOut() {
    try {
      AccessGrpc.newBlockingStub(channel(loggedInAt))
          .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(logIn))
          .withDeadlineAfter(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .logOut(LogOutRequest.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      LOG.debug("the log-in ends by itself", e);
    }
  }

  private NodeStatus status(String endpoint) {
    return calls(endpoint)
        .withDeadlineAfter(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  /**
   * Tells the nodes of a good backup; returns those that did not hear of it, which keep more log
   * than they need.
   */
  List<String> tell(BackupTakenRequest taken, List<Node> members) {
    List<String> deaf = new ArrayList<>();
    for (Node member : members) {
      try {
        calls(member.endpoint())
            .withDeadlineAfter(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .backupTaken(taken);
      } catch (StatusRuntimeException e) {
        deaf.add(member.status().getNodeId());
      }
    }
    return deaf;
  }

  /** Why a node did not do what it was asked for, in words. */
  static String reason(StatusRuntimeException failure) {
    String description = failure.getStatus().getDescription();
    return description == null ? failure.getStatus().getCode().toString() : description;
  }

  @Override
  public void close() {
    if (loggedInAt != null) {
      logOut();
    }
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}
