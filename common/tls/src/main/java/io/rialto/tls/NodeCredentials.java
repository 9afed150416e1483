package io.rialto.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A node's certificates and key as they were at one moment, and what is wrong with them. */
record NodeCredentials(
    TlsFolder folder,
    List<X509Certificate> chain,
    PrivateKey key,
    Authorities nodes,
    Authorities clients) {

  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  static NodeCredentials read(TlsFolder folder) throws IOException {
    X509Certificate[] ofNodes = folder.certificates(TlsFolder.NODES_AUTHORITY);
    X509Certificate[] ofClients = folder.clientAuthorities();
    X509Certificate[] chain = folder.certificates(TlsFolder.NODE);
    PrivateKey key = folder.key(TlsFolder.NODE_KEY, chain[0]);
    try {
      return new NodeCredentials(
          folder, List.of(chain), key, new Authorities(ofNodes), new Authorities(ofClients));
    } catch (GeneralSecurityException e) {
      throw new IOException("the certificates in " + folder.path() + " cannot be used: " + e, e);
    }
  }

  /** Without the key, which some providers print in full. */
  @Override
  public String toString() {
    return "the credentials in " + folder.path();
  }

  X509Certificate[] chainArray() {
    return chain.toArray(X509Certificate[]::new);
  }

  HostNames hosts() {
    try {
      return HostNames.ofServer(chain.get(0));
    } catch (CertificateParsingException unreadable) {
      return HostNames.of(List.of());
    }
  }

  Instant end() {
    return nodes.endOf(chainArray());
  }

  /** Whether the CA of nodes issues to clients as well, as far as the files show. */
  boolean isCaShared() {
    return clients.issuedAny(nodes.certificates())
        || clients.issuedAny(chain)
        || nodes.issuedAny(clients.certificates());
  }

  /** The key goes with the certificate, so it needs no comparison. */
  boolean isSameAs(NodeCredentials other) {
    return chain.equals(other.chain)
        && nodes.certificates().equals(other.nodes.certificates())
        && clients.certificates().equals(other.clients.certificates());
  }

  /** Why peers would refuse a server that presents these, whatever its host name. */
  Optional<String> fault() {
    return timeFault(file(), chain.get(0)).or(this::issuerFault);
  }

  /** Why the certificate in this file is not valid now, if it is not. */
  static Optional<String> timeFault(Path file, X509Certificate certificate) {
    Instant now = Instant.now();
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    return now.isBefore(begin) || now.isAfter(end)
        ? Optional.of(file + " is valid from " + begin + " to " + end + ", not now")
        : Optional.empty();
  }

  private Optional<String> issuerFault() {
    try {
      nodes.checkServer(chainArray());
      return Optional.empty();
    } catch (CertificateException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return Optional.of(
          "%s is no server certificate of the CA in %s (%s): append its CA there. Any intermediates belong after the certificate in its own file"
              .formatted(file(), folder.file(TlsFolder.NODES_AUTHORITY), cause.getMessage()));
    }
  }

  /**
   * Why these would not work where the former ones did.
   *
   * @param hosts by which peers reach this program, as far as it knows
   */
  Optional<String> faultAfter(NodeCredentials former, Collection<String> hosts) {
    return fault()
        .or(() -> lostUsage(former))
        .or(() -> lostHost(file(), former.chain.get(0), chain.get(0), hosts));
  }

  /** A quote proxy calls no node, so its certificate may be for servers alone. */
  private Optional<String> lostUsage(NodeCredentials former) {
    return former.allowsClientAuth() && !allowsClientAuth()
        ? Optional.of(
            file() + " lacks the extended key usage clientAuth, which calls to nodes need")
        : Optional.empty();
  }

  private boolean allowsClientAuth() {
    try {
      List<String> usages = chain.get(0).getExtendedKeyUsage();
      return usages == null || usages.contains(CLIENT_AUTH);
    } catch (CertificateParsingException unreadable) {
      return false;
    }
  }

  /** Without hosts that are known to be in use, the two must share a name. */
  static Optional<String> lostHost(
      Path file, X509Certificate former, X509Certificate next, Collection<String> hosts) {
    try {
      HostNames before = HostNames.of(former);
      HostNames after = HostNames.of(next);
      List<String> inUse = hosts.stream().filter(before::covers).toList();
      boolean isKept =
          inUse.isEmpty()
              ? before.names().isEmpty() || after.overlaps(before)
              : inUse.stream().allMatch(after::covers);
      return isKept
          ? Optional.empty()
          : Optional.of(
              "%s is for %s, not for %s"
                  .formatted(file, after.names(), inUse.isEmpty() ? before.names() : inUse));
    } catch (CertificateParsingException e) {
      return Optional.of(file + " has host names that cannot be read: " + e.getMessage());
    }
  }

  private Path file() {
    return folder.file(TlsFolder.NODE);
  }
}
