package io.rialto.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides which certificates of the nodes' CA belong to nodes. If that CA issues to nodes alone,
 * all do. If it is shared with clients, or the operator has listed hosts, only server certificates
 * for a known host do.
 *
 * @param listed the hosts of {@code --peer-hosts}
 * @param members the hosts of members and quote proxies at the moment; empty for a program that
 *     does not know them
 */
record PeerPolicy(HostNames listed, Optional<Supplier<Collection<String>>> members) {

  /** Judges a chain that the nodes' CA has accepted for a TLS client. */
  Peer judge(X509Certificate[] chain, NodeCredentials files) {
    boolean isShared = files.isCaShared() || files.clients().issuedAny(List.of(chain));
    if (!isShared && listed.names().isEmpty()) {
      return Peer.NODE;
    }
    try {
      return files.nodes().acceptsServer(chain) ? byHost(chain[0], files) : Peer.NO_NODE;
    } catch (CertificateParsingException unreadable) {
      return Peer.NO_NODE;
    }
  }

  private Peer byHost(X509Certificate leaf, NodeCredentials files)
      throws CertificateParsingException {
    HostNames hosts = HostNames.ofServer(leaf);
    boolean isAnyHost = members.isEmpty() && listed.names().isEmpty();
    // A common name may be a user's. It passes for any host only where servers have no other name.
    if (isAnyHost && (hasAlternativeName(leaf) || !hasAlternativeName(files.chain().get(0)))) {
      return Peer.NODE;
    }
    return new Peer(
        () -> isKnown(hosts),
        "the certificate is for "
            + hosts.names()
            + ", which names no known host. If it is a node's, add its host to --peer-hosts of the"
            + " members and quote proxies");
  }

  private static boolean hasAlternativeName(X509Certificate certificate)
      throws CertificateParsingException {
    return !HostNames.of(certificate).names().isEmpty();
  }

  private boolean isKnown(HostNames hosts) {
    return hosts.overlaps(listed)
        || members.stream().flatMap(now -> now.get().stream()).anyMatch(hosts::covers);
  }
}
