package io.rialto.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Asks for the nodes' CA at each handshake. Fails the handshake of a TLS client that has a
 * certificate of the nodes' CA but is no node.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {
  private final Supplier<X509ExtendedTrustManager> ca;
  private final Function<X509Certificate[], Peer> judge;

  PeerTrustManager(Supplier<X509ExtendedTrustManager> ca, Function<X509Certificate[], Peer> judge) {
    this.ca = ca;
    this.judge = judge;
  }

  private void requireNode(X509Certificate[] chain) throws CertificateException {
    Peer peer = judge.apply(chain);
    if (!peer.isNode()) {
      throw new CertificateException(
          peer.advice().isEmpty()
              ? "its certificate is not valid for a server, as a node's must be"
              : peer.advice());
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    ca.get().checkClientTrusted(chain, authType);
    requireNode(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    ca.get().checkClientTrusted(chain, authType, socket);
    requireNode(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    ca.get().checkClientTrusted(chain, authType, engine);
    requireNode(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    ca.get().checkServerTrusted(chain, authType);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    ca.get().checkServerTrusted(chain, authType, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    ca.get().checkServerTrusted(chain, authType, engine);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return ca.get().getAcceptedIssuers();
  }
}
