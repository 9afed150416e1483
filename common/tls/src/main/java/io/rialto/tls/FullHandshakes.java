package io.rialto.tls;

import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * The JDK's TLS without session resumption. A resumed session carries the certificates of its first
 * handshake and asks no trust manager, so it would outlive a reload or an expiry.
 *
 * <p>The JDK has no switch for that. But it keeps sessions, and the keys of session tickets, in the
 * {@link SSLContext}, so each {@link SSLEngine} gets a context of its own. That works for clients
 * and servers, with TLS 1.2 and 1.3, whatever the other side does. Blocking sockets are not
 * covered: those of one factory share their sessions.
 */
public final class FullHandshakes {
  private static final String PROTOCOL = "TLS";

  /** Provides the {@code SSLContext} named {@code TLS}, and nothing else. */
  public static final Provider PROVIDER = new ContextProvider();

  private FullHandshakes() {}

  private static final class ContextProvider extends Provider {
    private static final long serialVersionUID = 1L;

    ContextProvider() {
      super("RialtoFullHandshakes", "1", "TLS without session resumption");
      putService(
          new Service(this, "SSLContext", PROTOCOL, Context.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) {
              return new Context();
            }
          });
    }
  }

  private static final class Context extends SSLContextSpi {
    private KeyManager[] keys;
    private TrustManager[] trust;
    private SecureRandom random;

    /** Answers whatever is not a request for an engine. */
    private SSLContext shared;

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
        throws KeyManagementException {
      this.keys = keys;
      // With null, each context would load the JDK's default CAs again.
      this.trust = trust == null ? new TrustManager[0] : trust;
      this.random = random == null ? new SecureRandom() : random;
      try {
        shared = create();
      } catch (NoSuchAlgorithmException e) {
        throw new KeyManagementException(e);
      }
    }

    private SSLContext create() throws NoSuchAlgorithmException, KeyManagementException {
      SSLContext context = SSLContext.getInstance(PROTOCOL);
      context.init(keys, trust, random);
      return context;
    }

    private SSLContext forOneConnection() {
      try {
        return create();
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("cannot create a TLS context", e);
      }
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return forOneConnection().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return forOneConnection().createSSLEngine(host, port);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return shared.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return shared.getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return shared.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return shared.getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return shared.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return shared.getSupportedSSLParameters();
    }
  }
}
