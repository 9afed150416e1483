package io.rialto.node.backup;

import io.grpc.StatusRuntimeException;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ConnectionFailure;
import io.rialto.client.sdk.Credentials;
import io.rialto.client.sdk.NodeClient;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.BackupTakenRequest;
import io.rialto.proto.cluster.ClusterCensus;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.ClusterGrpc.ClusterBlockingStub;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.ScrubRequest;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls that one backup makes to the cluster's nodes, through the SDK. For one thread. */
final class Nodes implements Sources, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Nodes.class);
  private static final long ANSWER_MILLIS_MAX = 5_000;

  /** On a busy host, loading the classes for the first connection can take longer than that. */
  private static final long SLOW_ANSWER_MILLIS_MAX = 15_000;

  /** Enough to get past a node that stalls, and for an election. */
  private static final Duration LOGIN_MAX = Duration.ofSeconds(30);

  private final ClientOptions options;
  private NodeClient client;
  private final boolean hasCertificate;
  private String token;
  private boolean hasLoggedIn;

  /** Null until they were asked. */
  private ClusterCensus census;

  /**
   * Connects to none of them yet.
   *
   * @param options their password, or else a client certificate, logs in for as long as this is
   *     open; without both, their token is used
   */
  Nodes(ClientOptions options) {
    this.options = options;
    this.hasCertificate = options.tls() != null && new TlsFolder(options.tls()).hasClient();
    this.token = hasCertificate ? "" : options.credentials().token();
    this.client = NodeClient.connect(options.withDeadline(LOGIN_MAX));
  }

  private ClusterBlockingStub calls(String endpoint) {
    return ClusterGrpc.newBlockingStub(client.channel(endpoint, token));
  }

  @Override
  public List<Node> members() throws IOException {
    if (census == null) {
      try {
        census = ask(ANSWER_MILLIS_MAX);
      } catch (IOException silent) {
        LOG.debug("asking again", silent);
      }
      // The first call of a cold JVM can time out, and may have been the one to the leader.
      if (census == null || census.own().flatMap(ClusterCensus.Group::leader).isEmpty()) {
        census = ask(SLOW_ANSWER_MILLIS_MAX);
      }
    }
    if (census.ambiguity().isPresent()) {
      throw new IOException(census.ambiguity().get());
    }
    Map<String, Node> members = new LinkedHashMap<>();
    census
        .own()
        .orElseThrow()
        .nodes()
        .forEach(
            (endpoint, status) ->
                members.putIfAbsent(status.getNodeId(), new Node(endpoint, status)));
    return List.copyOf(members.values());
  }

  /** The clusters that {@link #members} has left out. */
  List<ClusterCensus.Group> others() {
    return census.groups().stream().skip(1).toList();
  }

  private ClusterCensus ask(long waitMillis) throws IOException {
    Map<String, NodeStatus> answering = new LinkedHashMap<>();
    Map<String, ConnectionFailure> failures = new LinkedHashMap<>();
    List<String> known = new ArrayList<>(options.endpoints());
    for (int i = 0; i < known.size(); i++) {
      String endpoint = known.get(i);
      try {
        NodeStatus status = status(endpoint, waitMillis);
        ClusterCensus.endpointsNamedBy(status).stream()
            .filter(member -> !known.contains(member))
            .forEach(known::add);
        answering.put(endpoint, status);
      } catch (StatusRuntimeException silent) {
        failures.put(endpoint, ConnectionFailure.of(silent));
      }
    }
    if (answering.isEmpty()) {
      throw new IOException(ConnectionFailure.cannotConnect(failures));
    }
    return new ClusterCensus(answering, options.endpoints());
  }

  @Override
  public void logIn() throws IOException {
    Credentials who = options.credentials();
    if (hasLoggedIn || (!hasCertificate && who.user().isEmpty())) {
      return;
    }
    List<String> own = members().stream().map(Node::endpoint).toList();
    if (!others().isEmpty()) {
      // A login goes to any of a client's endpoints.
      client.close();
      client =
          NodeClient.connect(ClientOptions.of(own).withTls(options.tls()).withDeadline(LOGIN_MAX));
    }
    AccessClient access = client.access("");
    LogInReply reply =
        who.user().isEmpty()
            ? access.logInWithCertificate()
            : access.logIn(who.user(), who.password());
    if (reply.getCode() != ResultCode.OK) {
      throw new IOException("the login failed: " + reply.getMessage());
    }
    token = reply.getToken();
    hasLoggedIn = true;
  }

  /** Whether {@link #logIn} has got a token of its own. */
  boolean hasLoggedIn() {
    return hasLoggedIn;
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

  /** Without the token: a node refuses any call with one that has ended. */
  private NodeStatus status(String endpoint, long waitMillis) {
    return ClusterGrpc.newBlockingStub(client.channel(endpoint, ""))
        .withDeadlineAfter(waitMillis, TimeUnit.MILLISECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  /** Tells all members; returns the reason for each that did not hear it, by its id. */
  Map<String, String> tell(BackupTakenRequest taken) throws IOException {
    Map<String, String> deaf = new TreeMap<>();
    for (Node node : members()) {
      node.status().getMembersList().forEach(member -> deaf.put(member.getNodeId(), "no answer"));
    }
    for (Node node : members()) {
      try {
        calls(node.endpoint())
            .withDeadlineAfter(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .backupTaken(taken);
        deaf.remove(node.status().getNodeId());
      } catch (StatusRuntimeException e) {
        deaf.replace(node.status().getNodeId(), reason(e));
        LOG.debug("{} was not told", node.endpoint(), e);
      }
    }
    others()
        .forEach(other -> other.nodes().values().forEach(node -> deaf.remove(node.getNodeId())));
    return deaf;
  }

  /** Why a node did not do what it was asked for, in words. */
  static String reason(StatusRuntimeException failure) {
    String description = failure.getStatus().getDescription();
    ConnectionFailure cause = ConnectionFailure.of(failure);
    boolean isRefusal = cause.kind() == ConnectionFailure.Kind.OTHER && failure.getCause() == null;
    return isRefusal && description != null ? description : cause.reason();
  }

  @Override
  public void close() {
    if (hasLoggedIn) {
      // If this fails, the login expires.
      client.access(token).call(AccessGrpc.getLogOutMethod(), LogOutRequest.getDefaultInstance());
    }
    client.close();
  }
}
