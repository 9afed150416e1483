package io.rialto.admin.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateMakerTest {

  private static final List<String> HERE = List.of("127.0.0.1");

  @TempDir private Path folder;
  private TlsFolder ours;
  private TlsFolder strangers;

  @BeforeEach
  void make() throws IOException {
    ours = made("ours", HERE);
    strangers = made("strangers", HERE);
  }

  private TlsFolder made(String name, List<String> hosts) throws IOException {
    CertificateMaker.make(folder.resolve(name), hosts);
    return new TlsFolder(folder.resolve(name));
  }

  @ParameterizedTest
  @CsvSource({
    "node.key, node.key",
    "node.crt, nodes-ca.crt",
    "console.key, node.key",
    "console.crt, node.crt",
    "client-alice/client.key, node.key",
    "client-alice/client.crt, node.crt"
  })
  void aRenewalReplacesNoKeyOrCertificateThatItDidNotMake(String name, String standIn)
      throws IOException {
    Path there = folder.resolve("ours");
    renewAll(there);
    renewAll(there);
    String theirs = Files.readString(folder.resolve("strangers").resolve(standIn));
    Files.writeString(there.resolve(name), theirs);

    assertThatThrownBy(() -> renewAll(there)).hasMessageContaining(name + " would be replaced");

    assertThat(there.resolve(name)).hasContent(theirs);
  }

  private static void renewAll(Path there) throws IOException {
    CertificateMaker.make(there, HERE);
    CertificateMaker.makeClient(there, "alice");
    CertificateMaker.makeForConsole(there, HERE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nodes-ca", "clients-ca", "node"})
  void aKeyWithoutItsCertificateStays(String name) throws IOException {
    Path there = folder.resolve("ours");
    String key = Files.readString(there.resolve(name + ".key"));
    Files.delete(there.resolve(name + ".crt"));

    assertThatThrownBy(() -> CertificateMaker.make(there, HERE))
        .hasMessageContaining(name + ".key");

    assertThat(there.resolve(name + ".key")).hasContent(key);
  }

  /** So that a renewal need not know them. */
  @Test
  void itKnowsForWhomTheCertificateIsThatIsThere() throws IOException {
    made("three", List.of("n1.example", "10.0.0.2"));

    assertThat(CertificateMaker.hosts(folder.resolve("three")))
        .containsExactly("n1.example", "10.0.0.2");
    assertThat(CertificateMaker.hosts(folder.resolve("none"))).isEmpty();
  }

  @Test
  void aPortForNodesTakesNobodyElse() throws IOException {
    ServerCredentials port = NodeCertificates.of(ours).forNodes();
    assertThat(answers(port, NodeCertificates.of(ours).toNodes())).isTrue();
    assertThat(answers(port, ours.ofClient())).isFalse();
    assertThat(answers(port, stranger())).isFalse();
    assertThat(answers(port, InsecureChannelCredentials.create())).isFalse();
  }

  @Test
  void aPortForEverybodyTakesNoStrangersCertificateAndNoPlainText() throws IOException {
    ServerCredentials port = NodeCertificates.of(ours).forEverybody();
    assertThat(answers(port, ours.ofClient())).isTrue();
    assertThat(answers(port, stranger())).isFalse();
    assertThat(answers(port, InsecureChannelCredentials.create())).isFalse();
    assertThat(answers(port, strangers.ofClient())).as("who believes others only").isFalse();
  }

  @Test
  void aCertificateForAnotherHostIsNotBelieved() throws IOException {
    TlsFolder elsewhere = made("elsewhere", List.of("n1.example", "10.0.0.1"));
    ServerCredentials port = NodeCertificates.of(elsewhere).forEverybody();
    assertThat(answers(port, elsewhere.ofClient())).isFalse();
  }

  @Test
  void aCertificateThatIsOverIsNotBelieved() throws IOException {
    CertificateMaker.make(ours.path(), HERE, Duration.ofMinutes(30));
    ServerCredentials port = NodeCertificates.of(ours).forEverybody();
    assertThat(answers(port, ours.ofClient())).isFalse();
  }

  @Test
  void aClientsCertificateNamesItsUserAndMakesNoNode() throws IOException {
    NodeCertificates certificates = NodeCertificates.of(ours);
    List<String> seen = new ArrayList<>();
    ServerInterceptor look =
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            seen.add(certificates.client(session) + " " + certificates.isNode(session));
            return next.startCall(call, headers);
          }
        };
    for (String user : List.of("alice", "CN=root+x\\\"")) {
      TlsFolder client = new TlsFolder(CertificateMaker.makeClient(ours.path(), user));
      assertThat(answers(certificates.forEverybody(), client.ofClient(), look)).isTrue();
      assertThat(answers(certificates.forNodes(), client.ofClient())).isFalse();
    }
    assertThat(answers(certificates.forEverybody(), certificates.toNodes(), look)).isTrue();
    assertThat(answers(certificates.forEverybody(), ours.ofClient(), look)).isTrue();
    assertThat(seen).containsExactly("alice false", "CN=root+x\\\" false", " true", " false");
  }

  @Tag("full")
  @Test
  void certificatesAreReplacedWhileTheyAreUsed() throws IOException {
    Queue<String> alarms = new ConcurrentLinkedQueue<>();
    ServerCredentials port = NodeCertificates.of(ours).watched(alarms::add).forEverybody();
    assertThat(answers(port, strangers.ofClient())).isFalse();
    for (String name :
        List.of(
            TlsFolder.NODE_KEY,
            TlsFolder.NODE,
            TlsFolder.NODES_AUTHORITY,
            TlsFolder.CLIENTS_AUTHORITY)) {
      Files.copy(
          strangers.path().resolve(name),
          ours.path().resolve(name),
          StandardCopyOption.REPLACE_EXISTING);
    }
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!answers(port, strangers.ofClient()) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
    assertThat(answers(port, strangers.ofClient())).as("%s", alarms).isTrue();
  }

  @Test
  void whatIsMissingOrWrongIsNamed() throws IOException {
    Path key = ours.path().resolve(TlsFolder.NODE_KEY);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
        .isEqualTo("rw-------");
    Files.copy(
        strangers.path().resolve(TlsFolder.NODE_KEY), key, StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(() -> NodeCertificates.of(ours))
        .hasMessageContaining("node.key is not the key of the certificate beside it");
    Files.writeString(key, "no key");
    assertThatThrownBy(() -> NodeCertificates.of(ours)).hasMessageContaining("node.key");
    Files.writeString(key, "-----BEGIN ENCRYPTED PRIVATE KEY-----\n");
    assertThatThrownBy(() -> NodeCertificates.of(ours)).hasMessageContaining("is encrypted");
    Files.delete(key);
    assertThatThrownBy(() -> NodeCertificates.of(ours))
        .hasMessageContaining("node.key is not there");

    Files.delete(ours.path().resolve("nodes-ca.key"));
    assertThatThrownBy(() -> CertificateMaker.make(ours.path(), HERE))
        .hasMessageContaining("nodes-ca.key is missing");
  }

  @Test
  void aRunningClientFollowsAReplacedCaAndKeepsItWhileTheFileIsUnusable() throws IOException {
    ServerCredentials former = NodeCertificates.of(ours).forEverybody();
    ServerCredentials next = NodeCertificates.of(strangers).forEverybody();
    ChannelCredentials client = ours.ofClient();
    Path ca = ours.path().resolve(TlsFolder.NODES_AUTHORITY);

    Files.writeString(ca, Files.readString(strangers.path().resolve(TlsFolder.NODES_AUTHORITY)));
    assertThat(answers(next, client)).isTrue();
    assertThat(answers(former, client)).isFalse();

    Files.writeString(ca, "");
    assertThat(answers(next, client)).isTrue();
    assertThat(answers(former, client)).isFalse();
  }

  /** Knows the service, and shows a certificate of an authority that the service does not know. */
  private ChannelCredentials stranger() throws IOException {
    return TlsChannelCredentials.newBuilder()
        .keyManager(NodeCertificates.of(strangers).keyManager())
        .trustManager(ours.path().resolve(TlsFolder.NODES_AUTHORITY).toFile())
        .build();
  }

  static boolean answers(
      ServerCredentials port, ChannelCredentials caller, ServerInterceptor... seenBy)
      throws IOException {
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), port);
    Stream.of(seenBy).forEach(builder::intercept);
    Server server =
        builder.addService(new HealthStatusManager().getHealthService()).build().start();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort(), caller).build();
    try {
      HealthGrpc.newBlockingStub(channel)
          .withDeadlineAfter(30, TimeUnit.SECONDS)
          .check(HealthCheckRequest.getDefaultInstance());
      return true;
    } catch (StatusRuntimeException refused) {
      return false;
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }
}
