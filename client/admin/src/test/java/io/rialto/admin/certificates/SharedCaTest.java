package io.rialto.admin.certificates;

import static io.rialto.admin.certificates.CertificateMakerTest.answers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who counts as a node where one company root stands behind nodes and clients. */
@Tag("full")
class SharedCaTest {
  private static final String HERE = "127.0.0.1";

  @TempDir private Path folder;
  private Issued root;
  private Issued servers;
  private Issued people;
  private Issued staff;

  @BeforeEach
  void issue() throws Exception {
    root = Issued.root();
    servers = root.intermediate("Servers", 200);
    people = root.intermediate("People", 200);
    staff = people.intermediate("Staff", 200);
    write("nodes-ca.crt", root);
    write("clients-ca.crt", root);
    install("node", server(HERE), servers);
  }

  @ParameterizedTest
  @CsvSource({"root, root", "root, people", "root, staff", "servers, root", "servers, people"})
  void aliceIsAClientAndNoNode(String ofNodes, String ofClients) throws Exception {
    write("nodes-ca.crt", ca(ofNodes));
    write("clients-ca.crt", ca(ofClients));
    NodeCertificates proxy = load();
    NodeCertificates node = load();
    node.trackMembers(() -> List.of(HERE));
    ChannelCredentials alice = caller(staff.named("alice"), staff, people);
    List<String> seen = new CopyOnWriteArrayList<>();
    ServerInterceptor look =
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            seen.add(node.client(session) + " " + node.isNode(session));
            return next.startCall(call, headers);
          }
        };

    answers(node.forEverybody(), alice, look);

    assertThat(seen).containsExactly("alice false");
    for (NodeCertificates program : List.of(node, proxy)) {
      assertThat(answers(program.forNodes(), alice)).isFalse();
      assertThat(answers(program.forNodes(), node.toNodes())).isTrue();
    }
  }

  /** A quote proxy knows no members. */
  @ParameterizedTest
  @CsvSource({
    "root,   N2.example, ,           n2.example,            true",
    "root,   n2.example, ,           *.example,             true",
    "root,   n2.example, ,           n2.example n4.example, true",
    "root,   n2.example, ,           n4.example,            false",
    "root,   n2.example, n4.example, n4.example,            true",
    "root,   n2.example, ' n4.example.', n4.example,        true",
    "root,   n2.example, *.example,  n4.example,            true",
    "root,   n2.example, *.example,  n4.other.example,      false",
    "root,   ,           ,           n4.example,            true",
    "root,   ,           n2.example, n4.example,            false",
    "root,   ,           n4.example, n4.example,            true",
    "people, n2.example, ,           n4.example,            true",
    "people, n2.example, n3.example, n4.example,            false"
  })
  void aServerCertificateNeedsAKnownHostIfTheCaIsSharedOrHostsAreListed(
      String ofClients, String member, String listed, String hosts, boolean isNode)
      throws Exception {
    write("nodes-ca.crt", servers);
    write("clients-ca.crt", ca(ofClients));
    NodeCertificates program = listed == null ? load() : load(listed);
    if (member != null) {
      program.trackMembers(() -> List.of(member));
    }

    assertThat(answers(program.forNodes(), caller(server(hosts), servers))).isEqualTo(isNode);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n4.example:7104", "[::1]:7104", "10.0.0.0/24", "*", "n*.example", ""})
  void aPeerHostThatNoCertificateCouldMatchIsRefused(String entry) {
    assertThatThrownBy(() -> load("10.0.0.4", "fd00::4", "[::1]", entry))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("--peer-hosts: '" + entry + "'");
  }

  @Test
  void aCommonNameStandsForAHostOnlyInAServerCertificate() throws Exception {
    NodeCertificates node = load();
    node.trackMembers(() -> List.of("n2"));

    assertThat(answers(node.forNodes(), caller(root.named("n2")))).isTrue();
    assertThat(answers(node.forNodes(), caller(root.named("n2", id_kp_clientAuth)))).isFalse();
  }

  @Test
  void theLogNamesTheOptionOnceForARefusedPeer() throws Exception {
    List<String> log = new CopyOnWriteArrayList<>();
    NodeCertificates proxy = load("n2.example").watched(log::add);
    ChannelCredentials newcomer = caller(server("n4.example"), servers);

    answers(proxy.forNodes(), newcomer);
    answers(proxy.forNodes(), newcomer);

    assertThat(log).singleElement().asString().contains("n4.example", "--peer-hosts");
  }

  private Issued ca(String name) {
    return switch (name) {
      case "servers" -> servers;
      case "people" -> people;
      case "staff" -> staff;
      default -> root;
    };
  }

  private Issued server(String hosts) throws Exception {
    return servers.leaf("EC", 100, hosts, id_kp_serverAuth, id_kp_clientAuth);
  }

  private ChannelCredentials caller(Issued... chain) throws IOException {
    install("client", chain);
    return new TlsFolder(folder).ofClient();
  }

  private void install(String name, Issued... chain) throws IOException {
    write(name + ".crt", chain);
    Files.writeString(folder.resolve(name + ".key"), chain[0].keyPem());
  }

  private void write(String file, Issued... certificates) throws IOException {
    StringBuilder pem = new StringBuilder();
    for (Issued certificate : certificates) {
      pem.append(certificate.pem());
    }
    Files.writeString(folder.resolve(file), pem);
  }

  private NodeCertificates load(String... peerHosts) throws IOException {
    return NodeCertificates.of(new TlsFolder(folder), List.of(peerHosts));
  }
}
