package io.rialto.client.console.web;

import io.rialto.client.console.ops.ReverseProxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/** Where a request comes from. Only a trusted proxy's header counts: any visitor can send one. */
public final class RemoteAddress {

  /** All of an IPv4 address, and the /64 of an IPv6 address, all of which one host may use. */
  private static final int PREFIX_BYTES = 8;

  private static final String CLIENT = RemoteAddress.class.getName();

  private RemoteAddress() {}

  /** Finds it out, once for each request. */
  static void resolve(Request request, ReverseProxy proxy) {
    if (request.getConnectionMetaData().getRemoteSocketAddress()
        instanceof InetSocketAddress peer) {
      // Not parsed as CSV: a quote that the visitor leaves open would swallow what proxies append.
      String hops =
          String.join(",", request.getHeaders().getValuesList(HttpHeader.X_FORWARDED_FOR));
      request.setAttribute(CLIENT, proxy.client(peer.getAddress(), List.of(hops.split(","))));
    }
  }

  /** A key to count by, not for people. */
  public static String of(Request request) {
    byte[] address =
        request.getAttribute(CLIENT) instanceof InetAddress from ? from.getAddress() : new byte[0];
    return HexFormat.of().formatHex(address, 0, Math.min(address.length, PREFIX_BYTES));
  }
}
