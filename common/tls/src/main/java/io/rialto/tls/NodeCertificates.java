package io.rialto.tls;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;

/**
 * What a node or a quote proxy shows to others, and whom it believes. Thread-safe: certificates can
 * be replaced while connections are made.
 */
public final class NodeCertificates {

  private static final long LOOK_SECONDS = 10;
  private static final Duration ALARM_AHEAD = Duration.ofDays(30);
  private static final Duration ALARM_EVERY = Duration.ofDays(1);

  private final TlsFolder folder;
  private final AdvancedTlsX509KeyManager own = new AdvancedTlsX509KeyManager();
  private final AdvancedTlsX509TrustManager nodes =
      TlsFolder.trust(Verification.CERTIFICATE_AND_HOST_NAME_VERIFICATION);
  private final AdvancedTlsX509TrustManager everybody =
      TlsFolder.trust(Verification.CERTIFICATE_ONLY_VERIFICATION);
  private volatile Set<TrustAnchor> nodesAuthority;
  private volatile Set<TrustAnchor> clientsAuthority;
  private volatile Instant end;

  // Of the watching thread, once there is one.
  private List<FileTime> read;
  private Instant alarmedAt = Instant.MIN;

  private NodeCertificates(TlsFolder folder) throws IOException {
    this.folder = folder;
    this.read = times();
    read();
  }

  /** Reads them once; the exception's message names the file that is missing or wrong. */
  public static NodeCertificates of(TlsFolder folder) throws IOException {
    return new NodeCertificates(folder);
  }

  /**
   * Takes files that are replaced from now on, within ten seconds and for new connections, until
   * the process ends.
   *
   * @param alarm is told, a line at a time, when they cannot be used, and every day from 30 days
   *     before the node's certificate ends
   */
  public NodeCertificates watched(Consumer<String> alarm) {
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(
            task -> {
              Thread made = new Thread(task, "rialto-certificates");
              made.setDaemon(true);
              return made;
            });
    thread.scheduleWithFixedDelay(() -> look(alarm), 0, LOOK_SECONDS, TimeUnit.SECONDS);
    return this;
  }

  private void look(Consumer<String> alarm) {
    try {
      List<FileTime> now = times();
      if (!now.equals(read)) {
        // Before they are read: what is replaced meanwhile is read again.
        read = now;
        read();
      }
    } catch (IOException | RuntimeException e) {
      alarm.accept("the former certificates go on: " + e.getMessage());
    }
    Instant now = Instant.now();
    if (now.isAfter(end.minus(ALARM_AHEAD)) && now.isAfter(alarmedAt.plus(ALARM_EVERY))) {
      alarmedAt = now;
      alarm.accept(
          folder.path().resolve(TlsFolder.NODE)
              + " ends on "
              + end
              + ", and nobody is connected with it after that: ./rialto certs makes a new one");
    }
  }

  private List<FileTime> times() throws IOException {
    List<FileTime> times = new ArrayList<>();
    for (String name :
        List.of(
            TlsFolder.NODES_AUTHORITY,
            TlsFolder.CLIENTS_AUTHORITY,
            TlsFolder.NODE,
            TlsFolder.NODE_KEY)) {
      if (Files.exists(folder.path().resolve(name))) {
        times.add(Files.getLastModifiedTime(folder.path().resolve(name)));
      }
    }
    return times;
  }

  private void read() throws IOException {
    X509Certificate[] ofNodes = folder.certificates(TlsFolder.NODES_AUTHORITY);
    X509Certificate[] ofClients = folder.certificates(TlsFolder.CLIENTS_AUTHORITY);
    X509Certificate[] chain = folder.certificates(TlsFolder.NODE);
    try {
      own.updateIdentityCredentials(chain, folder.key(TlsFolder.NODE_KEY, chain[0]));
      nodes.updateTrustCredentials(ofNodes);
      everybody.updateTrustCredentials(
          Stream.of(ofNodes, ofClients).flatMap(Stream::of).toArray(X509Certificate[]::new));
    } catch (GeneralSecurityException e) {
      throw new IOException("the certificates in " + folder.path() + " cannot be used: " + e, e);
    }
    nodesAuthority = anchors(ofNodes);
    clientsAuthority = anchors(ofClients);
    end = chain[0].getNotAfter().toInstant();
  }

  private static Set<TrustAnchor> anchors(X509Certificate[] authorities) {
    return Stream.of(authorities)
        .map(certificate -> new TrustAnchor(certificate, null))
        .collect(Collectors.toSet());
  }

  /** When the certificate in use ends. */
  public Instant end() {
    return end;
  }

  /** For calls to nodes and quote proxies, which are shown that a node calls. */
  public ChannelCredentials toNodes() {
    return TlsChannelCredentials.newBuilder().keyManager(own).trustManager(nodes).build();
  }

  /** For a port to which nodes alone can connect. */
  public ServerCredentials forNodes() {
    return TlsServerCredentials.newBuilder()
        .keyManager(own)
        .trustManager(nodes)
        .clientAuth(ClientAuth.REQUIRE)
        .build();
  }

  /** For a port to which anybody can connect; a certificate of a stranger is refused. */
  public ServerCredentials forEverybody() {
    return TlsServerCredentials.newBuilder()
        .keyManager(own)
        .trustManager(everybody)
        .clientAuth(ClientAuth.OPTIONAL)
        .build();
  }

  /** Whether the other side of a connection has shown a node's certificate. */
  public boolean isNode(SSLSession session) {
    return shown(session, nodesAuthority).isPresent();
  }

  /** Whom the client's certificate names that the other side has shown; empty if it has none. */
  public String client(SSLSession session) {
    return shown(session, clientsAuthority).map(NodeCertificates::commonName).orElse("");
  }

  private static Optional<X509Certificate> shown(SSLSession session, Set<TrustAnchor> authority) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      CertPath path = CertificateFactory.getInstance("X.509").generateCertPath(List.of(chain));
      PKIXParameters parameters = new PKIXParameters(authority);
      parameters.setRevocationEnabled(false);
      CertPathValidator.getInstance("PKIX").validate(path, parameters);
      return Optional.of((X509Certificate) chain[0]);
    } catch (SSLPeerUnverifiedException | GeneralSecurityException nobody) {
      return Optional.empty();
    }
  }

  private static String commonName(X509Certificate certificate) {
    try {
      return new LdapName(certificate.getSubjectX500Principal().getName())
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(part -> part.getValue().toString())
              .findFirst()
              .orElse("");
    } catch (InvalidNameException unreadable) {
      return "";
    }
  }

  /** What the Raft engine shows. */
  public KeyManager keyManager() {
    return own;
  }

  /** Whom the Raft engine believes. */
  public TrustManager trustManager() {
    return nodes;
  }
}
