package io.rialto.node.transport;

import com.google.common.base.Throwables;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Recognizes a call to a peer that has failed because either side refused a certificate. */
public final class CertificateFailure {
  private static final Pattern ALERT =
      Pattern.compile("Received fatal alert: (\\w*certificate\\w*|unknown_ca)");

  private CertificateFailure() {}

  /** The reason, in which "it" is the peer; empty for any other failure. */
  public static Optional<String> of(Throwable failure) {
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      String message = String.valueOf(cause.getMessage());
      if (cause instanceof CertificateException) {
        return Optional.of(message);
      }
      if (cause instanceof SSLException && ALERT.matcher(message).find()) {
        return Optional.of("it refuses this node's certificate, and its log says why");
      }
    }
    return Optional.empty();
  }
}
