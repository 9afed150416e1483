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
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.BackupTakenRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.ClusterGrpc.ClusterBlockingStub;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.ScrubRequest;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster's nodes, as an administrator reaches them. For one thread. */
final class Nodes implements Sources, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Nodes.class);
  private static final long ANSWER_MILLIS_MAX = 5_000;

  /** On a busy host, loading the classes for the first connection can take longer than that. */
  private static final long SLOW_ANSWER_MILLIS_MAX = 15_000;

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private final List<String> endpoints;
  private final ChannelCredentials credentials;
  private final boolean hasCertificate;
  private final LogInRequest password;
  private final Metadata logIn = new Metadata();

  /** Where this has logged in by itself; null if it has not. */
  private String loggedInAt;

  private final Map<String, ManagedChannel> channels = new LinkedHashMap<>();

  /** Null until they were asked. */
  private List<Node> members;

  /**
   * Connects to none of them yet.
   *
   * @param endpoints public addresses of some of them, host:port
   * @param tls where their authority's certificate is; null if they speak plain text. With a
   *     client's certificate there, its user logs in for as long as this is open
   * @param token of a log-in that is used where there is no such certificate; null or empty for
   *     none
   * @param password to log in with for as long as this is open, before both of those; null for none
   */
  Nodes(List<String> endpoints, Path tls, String token, LogInRequest password) throws IOException {
    this.password = password;
    this.endpoints = endpoints;
    this.credentials =
        tls == null ? InsecureChannelCredentials.create() : new TlsFolder(tls).ofClient();
    this.hasCertificate = tls != null && new TlsFolder(tls).hasClient();
    if (token != null && !token.isEmpty() && !hasCertificate && password == null) {
      logIn.put(AUTHORIZATION, "Bearer " + token);
    }
  }

  private ClusterBlockingStub calls(String endpoint) {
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

  @Override
  public List<Node> members() throws IOException {
    if (members == null) {
      try {
        members = ask(ANSWER_MILLIS_MAX);
      } catch (IOException silent) {
        LOG.debug("asking again", silent);
      }
      // The first call of a cold JVM can time out, and may have been the one to the leader.
      if (members == null
          || members.stream().noneMatch(node -> node.status().getRole() == Role.LEADER)) {
        members = ask(SLOW_ANSWER_MILLIS_MAX);
      }
    }
    return members;
  }

  private List<Node> ask(long waitMillis) throws IOException {
    Map<String, Node> answering = new LinkedHashMap<>();
    List<String> reasons = new ArrayList<>();
    List<String> known = new ArrayList<>(endpoints);
    for (int i = 0; i < known.size(); i++) {
      String endpoint = known.get(i);
      try {
        NodeStatus status = status(endpoint, waitMillis);
        Stream.concat(status.getMembersList().stream(), status.getReadReplicasList().stream())
            .map(Member::getEndpoint)
            .filter(member -> !known.contains(member))
            .forEach(known::add);
        answering.putIfAbsent(status.getNodeId(), new Node(endpoint, status));
      } catch (StatusRuntimeException silent) {
        reasons.add(endpoint + ": " + reason(silent));
      }
    }
    if (answering.isEmpty()) {
      throw new IOException("no node is ready: " + String.join("; ", reasons));
    }
    return List.copyOf(answering.values());
  }

  /** Only the leader can say who has shown a certificate. */
  @Override
  public void logIn() throws IOException {
    if (loggedInAt != null || (!hasCertificate && password == null)) {
      return;
    }
    String leader =
        members().stream()
            .filter(node -> node.status().getRole() == Role.LEADER && node.status().getReady())
            .map(Node::endpoint)
            .findFirst()
            .orElseThrow(() -> new IOException("no node leads, and a login needs the leader"));
    AccessGrpc.AccessBlockingStub access =
        AccessGrpc.newBlockingStub(channel(leader))
            .withDeadlineAfter(SLOW_ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS);
    try {
      LogInReply reply =
          password == null
              ? access.logInWithCertificate(CertificateRequest.getDefaultInstance())
              : access.logIn(password);
      if (reply.getCode() != ResultCode.OK) {
        throw new IOException("the log-in was refused: " + reply.getMessage());
      }
      logIn.put(AUTHORIZATION, "Bearer " + reply.getToken());
      loggedInAt = leader;
    } catch (StatusRuntimeException e) {
      throw new IOException(leader + " answers no log-in: " + reason(e), e);
    }
  }

  /** Whether {@link #logIn} has got a token of its own. */
  boolean hasLoggedIn() {
    return loggedInAt != null;
  }

  @Override
  public Iterator<BackupPart> backup(Node node, BackupRequest request) {
    return calls(node.endpoint()).backup(request);
  }

  @Override
  public void suspect(Node node) {
    try {
      calls(node.endpoint())
          .withDeadlineAfter(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .scrub(ScrubRequest.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      LOG.debug("the scrub of {} goes on without this caller", node.endpoint(), e);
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

  /** Without the token: a node refuses any call with one that has ended. */
  private NodeStatus status(String endpoint, long waitMillis) {
    return ClusterGrpc.newBlockingStub(channel(endpoint))
        .withDeadlineAfter(waitMillis, TimeUnit.MILLISECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  /** Tells all members; returns the ids of those that did not hear it. */
  List<String> tell(BackupTakenRequest taken) throws IOException {
    Set<String> deaf = new TreeSet<>();
    for (Node node : members()) {
      node.status().getMembersList().forEach(member -> deaf.add(member.getNodeId()));
    }
    for (Node node : members()) {
      try {
        calls(node.endpoint())
            .withDeadlineAfter(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .backupTaken(taken);
        deaf.remove(node.status().getNodeId());
      } catch (StatusRuntimeException e) {
        LOG.debug("{} was not told", node.endpoint(), e);
      }
    }
    return List.copyOf(deaf);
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
