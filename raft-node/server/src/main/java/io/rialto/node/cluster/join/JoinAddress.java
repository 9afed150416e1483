package io.rialto.node.cluster.join;

import io.rialto.node.member.AddressException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Member.Address;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportLimits;
import io.rialto.tls.NodeCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses and checks the addresses that a node advertises when it joins. Blocks. */
public final class JoinAddress {
  private static final int PORT_MAX = 65_535;

  private JoinAddress() {}

  /** The address of this host from which it reaches an endpoint. */
  static InetAddress localTo(Address endpoint) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(endpoint.host(), endpoint.port()),
          TransportLimits.PEER_CONNECT_MILLIS_MAX);
      return socket.getLocalAddress();
    }
  }

  /** The local address, unless the certificate lacks it: then one of its names for this host. */
  static String host(InetAddress local, Transport transport) throws AddressException {
    String literal = bracketed(local.getHostAddress());
    NodeCertificates certificate = transport.certificates().orElse(null);
    if (certificate == null || certificate.covers(literal)) {
      return literal;
    }
    List<String> names =
        certificate.hosts().stream()
            .map(name -> name.startsWith("*.") ? local.getCanonicalHostName() : bracketed(name))
            .filter(certificate::covers)
            .toList();
    return names.stream()
        .filter(name -> resolve(name).filter(local::equals).isPresent())
        .findFirst()
        .or(() -> names.stream().filter(JoinAddress::isOfAnInterface).findFirst())
        .orElseThrow(
            () ->
                new AddressException(
                    "--tls: this host reaches the cluster from %s, but its certificate is for %s, and none of these resolves to that address. Give --address with a name that the certificate has, or issue one for this host with `rialto certs --hosts`"
                        .formatted(literal, String.join(", ", certificate.hosts())),
                    null));
  }

  private static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  private static Optional<InetAddress> resolve(String name) {
    return Optional.ofNullable(new InetSocketAddress(name, 0).getAddress());
  }

  /** Loopback does not count, since the cluster is reached from another address. */
  private static boolean isOfAnInterface(String name) {
    Optional<InetAddress> address = resolve(name).filter(found -> !found.isLoopbackAddress());
    try {
      return address.isPresent() && NetworkInterface.getByInetAddress(address.get()) != null;
    } catch (IOException unknown) {
      return false;
    }
  }

  /** RAFTHOST:PORT/HOST:PORT with another node's ports. */
  static String withPortsOf(Member like, String host) {
    return host + ":" + like.raft().port() + "/" + host + ":" + like.service().port();
  }

  /** The same, or with the next ports that are free. */
  static String withFreePorts(Member like, String host) throws AddressException {
    int raft = like.raft().port();
    int service = like.service().port();
    int step = Math.abs(raft - service) + 1;
    for (int shift = 0; Math.max(raft, service) + shift <= PORT_MAX; shift += step) {
      Member next =
          new Member(
              like.id(), new Address(host, raft + shift), new Address(host, service + shift));
      if (isFree(next)) {
        return next.addresses();
      }
    }
    throw new AddressException("--join: " + host + " has no free ports: give --address", null);
  }

  static boolean isFree(Member node) {
    try {
      node.raft().requireFree("--address");
      node.service().requireFree("--address");
      return true;
    } catch (AddressException taken) {
      return false;
    }
  }

  /** The host of this node that its peers would refuse in a TLS handshake, if there is one. */
  static Optional<String> uncertified(Member self, Transport transport) {
    return transport
        .certificates()
        .flatMap(
            certificate ->
                Stream.of(self.raft().host(), self.service().host())
                    .filter(host -> !certificate.covers(host))
                    .findFirst());
  }

  /** Refuses addresses, given by that option, which peers would refuse in a TLS handshake. */
  public static void requireCertified(String option, Member self, Transport transport)
      throws AddressException {
    Optional<String> host = uncertified(self, transport);
    if (host.isPresent()) {
      throw new AddressException(
          "%s: the members would refuse %s in TLS, because this node's certificate is for %s. Use one of these, or add the host with `rialto certs --hosts`"
              .formatted(
                  option,
                  host.get(),
                  String.join(", ", transport.certificates().orElseThrow().hosts())),
          null);
    }
  }
}
