package io.rialto.client.console.web;

import java.net.InetSocketAddress;
import java.util.HexFormat;
import org.eclipse.jetty.server.Request;

/** Where a request comes from. Headers of proxies are ignored: any visitor can send them. */
public final class RemoteAddress {

  /** All of an IPv4 address, and the /64 of an IPv6 address, all of which one host may use. */
  private static final int PREFIX_BYTES = 8;

  private RemoteAddress() {}

  /** A key to count by, not for people. */
  public static String of(Request request) {
    InetSocketAddress from =
        (InetSocketAddress) request.getConnectionMetaData().getRemoteSocketAddress();
    byte[] address = from == null ? new byte[0] : from.getAddress().getAddress();
    return HexFormat.of().formatHex(address, 0, Math.min(address.length, PREFIX_BYTES));
  }
}
