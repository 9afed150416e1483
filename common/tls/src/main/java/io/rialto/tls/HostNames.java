package io.rialto.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The DNS names and IP addresses that a certificate is for. */
record HostNames(List<String> names) {
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;
  private static final Pattern LISTABLE =
      Pattern.compile("(\\*\\.)?[\\w-]+(\\.[\\w-]+)*|\\[?(\\p{XDigit}*:){2,}[\\p{XDigit}.]*]?");

  static HostNames of(X509Certificate certificate) throws CertificateParsingException {
    Collection<List<?>> all = certificate.getSubjectAlternativeNames();
    return new HostNames(
        all == null
            ? List.of()
            : all.stream()
                .filter(name -> List.of(DNS_NAME, IP_ADDRESS).contains(name.get(0)))
                .map(name -> canonical((String) name.get(1)))
                .toList());
  }

  static HostNames of(Collection<String> hosts) {
    return new HostNames(hosts.stream().map(HostNames::canonical).toList());
  }

  /** Those of {@code --peer-hosts}; throws for an entry that no certificate could match. */
  static HostNames listed(Collection<String> entries) {
    List<String> hosts = new ArrayList<>();
    for (String entry : entries) {
      String host = entry.strip().replaceFirst("\\.$", "");
      if (!LISTABLE.matcher(host).matches()) {
        throw new IllegalArgumentException(
            "--peer-hosts: '"
                + entry
                + "' is not a host name, an IP address or *.DOMAIN; give no port");
      }
      hosts.add(host);
    }
    return of(hosts);
  }

  /** Those by which Java identifies a server: without a DNS name, the common name counts too. */
  static HostNames ofServer(X509Certificate certificate) throws CertificateParsingException {
    Collection<List<?>> all = certificate.getSubjectAlternativeNames();
    List<String> names = new ArrayList<>(of(certificate).names);
    if (all == null || all.stream().noneMatch(name -> name.get(0).equals(DNS_NAME))) {
      names.add(NodeCertificates.commonName(certificate));
    }
    names.remove("");
    return of(names);
  }

  boolean covers(String host) {
    String wanted = canonical(host);
    int dot = wanted.indexOf('.');
    return names.contains(wanted) || (dot > 0 && names.contains("*" + wanted.substring(dot)));
  }

  boolean overlaps(HostNames other) {
    return names.stream().anyMatch(other::covers) || other.names.stream().anyMatch(this::covers);
  }

  /** An IPv6 address has many spellings. In brackets it is parsed, and never looked up. */
  private static String canonical(String host) {
    if (host.contains(":")) {
      try {
        return InetAddress.getByName(host.startsWith("[") ? host : "[" + host + "]")
            .getHostAddress();
      } catch (UnknownHostException noAddress) {
        return host;
      }
    }
    return host.toLowerCase(Locale.ROOT);
  }
}
