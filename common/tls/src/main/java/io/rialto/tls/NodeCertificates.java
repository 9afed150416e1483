package io.rialto.tls;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

  private final TlsFolder folder;
  private final AdvancedTlsX509KeyManager own = new AdvancedTlsX509KeyManager();
  private final AdvancedTlsX509TrustManager nodes =
      TlsFolder.trust(Verification.CERTIFICATE_AND_HOST_NAME_VERIFICATION);
  private final AdvancedTlsX509TrustManager everybody =
      TlsFolder.trust(Verification.CERTIFICATE_ONLY_VERIFICATION);
  private final PeerRefusals refusals = new PeerRefusals(() -> this.inUse.nodes());
  private final TrustManager peers =
      new ReportingTrustManager(
          new PeerTrustManager(() -> nodes, chain -> this.policy.judge(chain, this.inUse)),
          refusals);
  private volatile PeerPolicy policy;
  private volatile NodeCredentials inUse;
  private volatile boolean isReloadFailed;
  private volatile RenewalWatch watch;

  private NodeCertificates(TlsFolder folder, Collection<String> peerHosts) throws IOException {
    this.folder = folder;
    policy = new PeerPolicy(HostNames.listed(peerHosts), Optional.empty());
    use(NodeCredentials.read(folder));
  }

  /** Reads them once; the exception's message names the file that is missing or wrong. */
  public static NodeCertificates of(TlsFolder folder) throws IOException {
    return of(folder, List.of());
  }

  /**
   * The same.
   *
   * @param peerHosts names, addresses or {@code *.domain}. If there are any, a node has to present
   *     one of them or a {@linkplain #trackMembers member's}, whether the CA is shared or not
   */
  public static NodeCertificates of(TlsFolder folder, Collection<String> peerHosts)
      throws IOException {
    return new NodeCertificates(folder, peerHosts);
  }

  /** Throws {@link IllegalArgumentException} for a peer host that no certificate could match. */
  public static void checkPeerHosts(Collection<String> peerHosts) {
    HostNames.listed(peerHosts);
  }

  /**
   * Tells which hosts are nodes' besides the peer hosts; call it before a port opens. Without
   * either, any server certificate of a shared CA counts as a node's.
   *
   * @param hosts of members and quote proxies at the moment; any thread, must not block
   */
  public synchronized void trackMembers(Supplier<Collection<String>> hosts) {
    policy = new PeerPolicy(policy.listed(), Optional.of(hosts));
  }

  /** Whether the CA of nodes issues to clients as well, as far as the two CA files show. */
  public boolean isCaShared() {
    return inUse.isCaShared();
  }

  /**
   * Takes files that are replaced from now on, within ten seconds and for new connections, until
   * {@link #stopWatching}.
   *
   * @param alarm is told, a line at a time, when they cannot be used, every day from 30 days before
   *     the node's certificate ends, and once a minute at most of each refused peer
   */
  public NodeCertificates watched(Consumer<String> alarm) {
    return watched(alarm, List.of());
  }

  /**
   * The same.
   *
   * @param hosts as {@link #reload} takes them
   */
  public NodeCertificates watched(Consumer<String> alarm, Collection<String> hosts) {
    refusals.logTo(alarm);
    inUse.fault().ifPresent(alarm);
    watch = new RenewalWatch(folder.file(TlsFolder.NODE), () -> reload(hosts), this::end, alarm);
    watch.start();
    return this;
  }

  /** Ends the thread that {@link #watched} has started, if any. */
  public void stopWatching() {
    if (watch != null) {
      watch.stop();
    }
  }

  /**
   * Uses the folder's files for new connections, if they have changed and peers would accept them.
   *
   * @param hosts by which peers reach this program, as far as it knows. Without any, the new
   *     certificate must have a host name in common with the one in use
   * @throws IOException if they are refused; those in use stay
   */
  public synchronized void reload(Collection<String> hosts) throws IOException {
    boolean isFailed = true;
    try {
      NodeCredentials found = NodeCredentials.read(folder);
      if (!found.isSameAs(inUse)) {
        Optional<String> fault = found.faultAfter(inUse, hosts);
        if (fault.isPresent()) {
          throw new IOException(fault.get());
        }
        use(found);
      }
      isFailed = false;
    } finally {
      isReloadFailed = isFailed;
    }
  }

  private void use(NodeCredentials files) throws IOException {
    List<X509Certificate> ofNodes = files.nodes().certificates();
    try {
      own.updateIdentityCredentials(files.chainArray(), files.key());
      nodes.updateTrustCredentials(ofNodes.toArray(X509Certificate[]::new));
      everybody.updateTrustCredentials(
          Stream.concat(ofNodes.stream(), files.clients().certificates().stream())
              .toArray(X509Certificate[]::new));
    } catch (GeneralSecurityException e) {
      throw new IOException("the certificates in " + folder.path() + " cannot be used: " + e, e);
    }
    inUse = files;
  }

  /** Whether the latest {@link #reload} has refused the folder's files. */
  public boolean isReloadFailed() {
    return isReloadFailed;
  }

  /** The names, addresses and {@code *.domain} patterns of the certificate in use. */
  public List<String> hosts() {
    return inUse.hosts().names();
  }

  /** Whether peers accept the certificate in use from a server at this name or address. */
  public boolean covers(String host) {
    return inUse.hosts().covers(host);
  }

  /** When the first certificate in the chain in use ends, that of its CA included. */
  public Instant end() {
    return inUse.end();
  }

  /** For calls to nodes and quote proxies, which are shown that a node calls. */
  public ChannelCredentials toNodes() {
    return GrpcCredentials.client(Optional.of(own), peers);
  }

  /** For a port to which nodes alone can connect. */
  public ServerCredentials forNodes() {
    return GrpcCredentials.server(own, peers, ClientAuth.REQUIRE);
  }

  /** For a port to which anybody can connect; a certificate of a stranger is refused. */
  public ServerCredentials forEverybody() {
    return GrpcCredentials.server(
        own, new ReportingTrustManager(everybody, refusals), ClientAuth.OPTIONAL);
  }

  /** Whether the other side of a connection has shown a node's certificate. */
  public boolean isNode(SSLSession session) {
    return peer(session).isNode();
  }

  /** Validates the other side's chain, so keep the result for the connection. */
  public Peer peer(SSLSession session) {
    NodeCredentials files = inUse;
    return shown(session, files.nodes())
        .map(chain -> policy.judge(chain, files))
        .orElse(Peer.NO_NODE);
  }

  /** The peers whose certificates have failed a handshake in the last minute. */
  public List<RefusedPeer> refusedPeers() {
    return refusals.recent();
  }

  /** Whom the client's certificate names that the other side has shown; empty if it has none. */
  public String client(SSLSession session) {
    return shown(session, inUse.clients()).map(chain -> commonName(chain[0])).orElse("");
  }

  /** Whether the other side has shown a certificate of either CA, whomever it names. */
  public boolean isCertified(SSLSession session) {
    NodeCredentials files = inUse;
    return shown(session, files.nodes()).or(() -> shown(session, files.clients())).isPresent();
  }

  private static Optional<X509Certificate[]> shown(SSLSession session, Authorities authorities) {
    try {
      X509Certificate[] chain =
          Stream.of(session.getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
      return authorities.acceptsClient(chain) ? Optional.of(chain) : Optional.empty();
    } catch (SSLPeerUnverifiedException nobody) {
      return Optional.empty();
    }
  }

  static String commonName(X509Certificate certificate) {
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
    return peers;
  }
}
