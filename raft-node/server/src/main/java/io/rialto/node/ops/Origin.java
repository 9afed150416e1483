package io.rialto.node.ops;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.ServerTransportFilter;
import io.rialto.tls.NodeCertificates;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLSession;

/**
 * Who is at the other end of a connection, as far as the connection shows it.
 *
 * @param address without its port; empty if there is none
 * @param isNode whether a node's certificate was shown
 * @param client whom a client's certificate names; empty if none was shown
 */
public record Origin(String address, boolean isNode, String client) {

  private static final Attributes.Key<Origin> KEY = Attributes.Key.create("rialto-origin");
  private static final Origin UNKNOWN = new Origin("", false, "");

  /** Of the connection on which a call came. */
  public static Origin of(ServerCall<?, ?> call) {
    Origin origin = call.getAttributes().get(KEY);
    return origin == null ? UNKNOWN : origin;
  }

  /**
   * Finds it out once a connection.
   *
   * @param certificates null in plain text
   */
  static ServerTransportFilter finder(NodeCertificates certificates) {
    return new ServerTransportFilter() {
      @Override
      public Attributes transportReady(Attributes connection) {
        return connection.toBuilder().set(KEY, find(connection, certificates)).build();
      }
    };
  }

  private static Origin find(Attributes connection, NodeCertificates certificates) {
    String address =
        connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress from
            ? from.getAddress().getHostAddress()
            : "";
    SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    return session == null || certificates == null
        ? new Origin(address, false, "")
        : new Origin(address, certificates.isNode(session), certificates.client(session));
  }
}
