package io.rialto.node.transport;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.rialto.node.process.Reasons;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Why a call to another node has failed, without times, so that a lasting error is logged once. */
public final class PeerFailure {
  private PeerFailure() {}

  /** A phrase in which "it" is the other node. */
  public static String of(Throwable failure) {
    Status status = Status.fromThrowable(failure);
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return "no answer in time";
    }
    return ofTls(failure).map(why -> "TLS failed: " + why).orElseGet(() -> ofConnection(status));
  }

  private static Optional<String> ofTls(Throwable failure) {
    return CertificateFailure.of(failure)
        .or(
            () ->
                Throwables.getCausalChain(failure).stream()
                    .filter(SSLException.class::isInstance)
                    .map(Reasons::of)
                    .map(why -> why.contains("not an SSL/TLS") ? "it runs without --tls" : why)
                    .findFirst());
  }

  private static String ofConnection(Status status) {
    Throwable cause = status.getCause();
    if (cause != null && Throwables.getRootCause(cause) instanceof UnknownHostException) {
      return "the host name is unknown";
    }
    String reasons =
        cause == null
            ? Objects.requireNonNullElse(status.getDescription(), status.getCode().name())
            : Reasons.of(cause);
    if (reasons.matches("(?s).*(Network closed|Connection reset|ClosedChannel|Broken pipe).*")) {
      return "it closed the connection: check that both nodes have --tls, or neither";
    }
    return reasons.contains("Connection refused") ? "connection refused" : reasons;
  }
}
