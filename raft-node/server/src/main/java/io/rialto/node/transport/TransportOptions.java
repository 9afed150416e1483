package io.rialto.node.transport;

import io.rialto.net.OpenOption;
import io.rialto.node.member.Member;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say how a node protects its ports. */
public final class TransportOptions {
  private static final Logger LOG = LoggerFactory.getLogger(TransportOptions.class);

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "Enable TLS on all connections with the certificates in DIR (see ./rialto certs)."
              + " Nodes authenticate each other with mTLS. The --health port stays plain HTTP.")
  private Path tls;

  @Mixin private final OpenOption open = new OpenOption();

  @Option(
      names = "--peer-hosts",
      split = ",",
      paramLabel = "HOST",
      description =
          "With --tls: a peer's certificate must name a member, a quote proxy, or one of"
              + " these hosts or *.DOMAIN patterns. Use it to admit new nodes when the CA also"
              + " issues certificates to others.")
  private List<String> peerHosts = List.of();

  /** Throws {@link IllegalArgumentException} with a message that names the option. */
  public void check() {
    if (tls == null && !peerHosts.isEmpty()) {
      throw new IllegalArgumentException("--peer-hosts needs --tls");
    }
    NodeCertificates.checkPeerHosts(peerHosts);
  }

  /**
   * Reads the certificates, and takes new ones while the process runs.
   *
   * @param ownHosts what the node's certificate should name
   */
  public Transport create(boolean isOnThisHost, List<String> ownHosts) throws IOException {
    Transport transport =
        tls == null
            ? Transport.plainText(isOnThisHost)
            : Transport.secured(
                NodeCertificates.of(new TlsFolder(tls), peerHosts).watched(LOG::warn, ownHosts));
    return open.isOpen() ? transport.open() : transport;
  }

  /**
   * Throws {@link IllegalArgumentException} if the node would serve other hosts in plain text
   * without {@code --open}.
   *
   * @param listening the addresses that it binds, which a move may have changed
   * @param source where they come from
   */
  public void requireProtected(Member listening, String source) {
    if (tls == null) {
      Stream.of(listening.raft(), listening.service())
          .filter(bound -> !bound.isLoopback())
          .forEach(bound -> open.requireForPlainText(source + ": " + bound));
    }
  }
}
