package io.rialto.node.transport;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.ServerTransportFilter;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.Peer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * Who is at the other end of a connection, as far as the connection shows it.
 *
 * @param address without its port; empty if there is none
 * @param isNode whether a node's certificate was shown
 * @param client whom a client's certificate names; empty if none was shown
 * @param advice how an operator can have it count as a node; empty if no option helps
 * @param isStranger whether it lacks a certificate that its address needs; such a caller is no
 *     administrator while authentication is disabled
 */
public record Origin(
    String address, boolean isNode, String client, String advice, boolean isStranger) {

  private static final Attributes.Key<Supplier<Origin>> KEY =
      Attributes.Key.create("rialto-origin");
  private static final Origin UNKNOWN = new Origin("", false, "");

  /** Without advice, and no stranger. */
  public Origin(String address, boolean isNode, String client) {
    this(address, isNode, client, "", false);
  }

  /** Of the connection on which a call came, by the members of this moment. */
  public static Origin of(ServerCall<?, ?> call) {
    Supplier<Origin> origin = call.getAttributes().get(KEY);
    return origin == null ? UNKNOWN : origin.get();
  }

  /**
   * Validates the certificate once a connection.
   *
   * @param certificates null in plain text
   * @param trusted the addresses that need no certificate
   */
  static ServerTransportFilter finder(
      NodeCertificates certificates, Predicate<InetAddress> trusted) {
    return new ServerTransportFilter() {
      @Override
      public Attributes transportReady(Attributes connection) {
        return connection.toBuilder().set(KEY, find(connection, certificates, trusted)).build();
      }
    };
  }

  private static Supplier<Origin> find(
      Attributes connection, NodeCertificates certificates, Predicate<InetAddress> trusted) {
    Optional<InetAddress> remote =
        connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress from
            ? Optional.of(from.getAddress())
            : Optional.empty();
    String address = remote.map(InetAddress::getHostAddress).orElse("");
    SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null || certificates == null) {
      return () -> new Origin(address, false, "");
    }
    Peer peer = certificates.peer(session);
    String client = certificates.client(session);
    boolean isStranger = remote.filter(trusted).isEmpty() && !certificates.isCertified(session);
    return () -> new Origin(address, peer.isNode(), client, peer.advice(), isStranger);
  }
}
