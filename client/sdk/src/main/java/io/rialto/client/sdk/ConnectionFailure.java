package io.rialto.client.sdk;

import io.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Why a node did not answer. The JDK and Netty tell some causes apart only by their messages; one
 * that is not recognized keeps its own words and counts as temporary.
 *
 * @param kind the cause
 * @param reason one line for users, with the remedy but without the node's address
 */
public record ConnectionFailure(Kind kind, String reason) {

  /** The causes. */
  public enum Kind {
    CERTIFICATE_EXPIRED,
    CERTIFICATE_NOT_YET_VALID,
    CERTIFICATE_UNTRUSTED,
    WRONG_HOST_NAME,
    CLIENT_CERTIFICATE,
    TLS_REQUIRED,
    TLS_NOT_OFFERED,
    WRONG_PORT,
    UNKNOWN_HOST,
    REFUSED,
    CLOSED,
    TIMEOUT,
    OTHER
  }

  /** Begins the message of a call that has failed fast. */
  public static final String CANNOT_CONNECT = "cannot connect to ";

  static final String USE_CLIENT_PORT =
      "use the node's client address, which is the second in its --members";

  private static final int CAUSES_MAX = 16;
  private static final ConnectionFailure TIMEOUT =
      new ConnectionFailure(
          Kind.TIMEOUT, "no answer in time: check the address, the network and the node's load");
  private static final ConnectionFailure CLOSED =
      new ConnectionFailure(
          Kind.CLOSED,
          "the port closed the connection: check that the node runs, whether it is at its"
              + " connection limit, and whether it needs --tls");

  /** "HTTP/", as Netty quotes bytes that it did not expect. */
  private static final String HTTP_IN_HEX = ": 485454502f";

  /** Carries a finding of {@link Diagnosis} in a status. */
  private static final class Found extends IOException {
    private static final long serialVersionUID = 1L;
    private final Kind kind;

    Found(ConnectionFailure failure) {
      super(failure.reason());
      this.kind = failure.kind();
    }
  }

  /** Whether retries fail alike until somebody changes a certificate, a clock or an option. */
  public boolean isPermanent() {
    return switch (kind) {
      case CERTIFICATE_EXPIRED,
          CERTIFICATE_NOT_YET_VALID,
          CERTIFICATE_UNTRUSTED,
          WRONG_HOST_NAME,
          CLIENT_CERTIFICATE,
          TLS_REQUIRED,
          TLS_NOT_OFFERED,
          WRONG_PORT ->
          true;
      case UNKNOWN_HOST, REFUSED, CLOSED, TIMEOUT, OTHER -> false;
    };
  }

  /** Classifies what a gRPC stub, or waiting for {@link RialtoClient#status}, has thrown. */
  public static ConnectionFailure of(Throwable failure) {
    return failure instanceof TimeoutException ? TIMEOUT : of(Status.fromThrowable(failure));
  }

  static ConnectionFailure of(Status status) {
    // The innermost cause is the most exact.
    return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX)
        .flatMap(cause -> ofTls(cause).or(() -> ofSocket(cause)).stream())
        .reduce((outer, inner) -> inner)
        .orElseGet(() -> ofDescription(status));
  }

  /** One line for the failures of some nodes, by name or address; each reason is given once. */
  public static String describe(Map<String, ConnectionFailure> failures) {
    Map<String, String> nodes = new LinkedHashMap<>();
    failures.forEach(
        (node, failure) -> nodes.merge(failure.reason(), node, (a, b) -> a + ", " + b));
    return nodes.entrySet().stream()
        .map(same -> same.getValue() + ": " + same.getKey())
        .collect(Collectors.joining("; "));
  }

  /** The same as a sentence, for when no node is left to ask. */
  public static String cannotConnect(Map<String, ConnectionFailure> failures) {
    return CANNOT_CONNECT + describe(failures);
  }

  /** Whether each of the nodes has a permanent failure, so that waiting is of no use. */
  public static boolean arePermanent(
      Map<String, ConnectionFailure> failures, Collection<String> nodes) {
    return nodes.stream().map(failures::get).allMatch(each -> each != null && each.isPermanent());
  }

  Status asStatus() {
    return Status.UNAVAILABLE.withDescription(reason).withCause(new Found(this));
  }

  private static Optional<ConnectionFailure> ofTls(Throwable cause) {
    String said = firstLine(cause.getMessage());
    if (cause instanceof CertificateExpiredException) {
      return found(
          Kind.CERTIFICATE_EXPIRED,
          "the node's certificate expired on "
              + said.replace("NotAfter: ", "")
              + ": renew it with ./rialto certs DIR, where DIR is the node's TLS directory");
    }
    if (cause instanceof CertificateNotYetValidException) {
      return found(
          Kind.CERTIFICATE_NOT_YET_VALID,
          "the node's certificate is not valid before "
              + said.replace("NotBefore: ", "")
              + ": check this host's clock, or issue another with ./rialto certs");
    }
    if (isOfAnotherCa(cause)) {
      return found(
          Kind.CERTIFICATE_UNTRUSTED,
          "the node's certificate is not from a trusted CA: give --tls the directory with this"
              + " cluster's nodes-ca.crt");
    }
    if (cause instanceof CertificateException) {
      return said.startsWith("No subject alternative") || said.startsWith("No name matching")
          ? found(
              Kind.WRONG_HOST_NAME,
              "the node's certificate is for another host name: use a name that it lists, or add"
                  + " this one with ./rialto certs --hosts")
          : found(
              Kind.CERTIFICATE_UNTRUSTED,
              "the node's certificate is refused ("
                  + said
                  + "): issue another with ./rialto certs");
    }
    if (said.matches(".*Received fatal alert: (\\w*certificate\\w*|unknown_ca)")) {
      return found(
          Kind.CLIENT_CERTIFICATE,
          "the port refused the client certificate: get one from this cluster with ./rialto certs"
              + " --client, and check that this is not a Raft port");
    }
    return Optional.empty();
  }

  private static boolean isOfAnotherCa(Throwable cause) {
    return cause instanceof CertPathBuilderException
        || (cause instanceof CertPathValidatorException path
            && (path.getReason() == BasicReason.INVALID_SIGNATURE
                || path.getReason() == PKIXReason.NO_TRUST_ANCHOR));
  }

  private static Optional<ConnectionFailure> ofSocket(Throwable cause) {
    String said = firstLine(cause.getMessage());
    if (cause instanceof Found finding) {
      return found(finding.kind, said);
    }
    if (said.contains(HTTP_IN_HEX)) {
      return found(Kind.WRONG_PORT, "this is an HTTP port: " + USE_CLIENT_PORT);
    }
    if (said.startsWith("not an SSL/TLS record")) {
      return found(
          Kind.TLS_NOT_OFFERED, "the port does not use TLS: omit --tls, or check the port");
    }
    if (cause instanceof UnknownHostException) {
      return found(Kind.UNKNOWN_HOST, "the host name is unknown: check its spelling and DNS");
    }
    if (cause instanceof ConnectException && said.contains("refused")) {
      return found(Kind.REFUSED, "connection refused: start the node, or check the address");
    }
    if ((cause instanceof ConnectException || cause instanceof SSLException)
        && said.contains("timed out")) {
      return Optional.of(TIMEOUT);
    }
    boolean isClosed =
        cause instanceof ClosedChannelException
            || said.contains("Connection reset")
            || said.contains("Broken pipe");
    return isClosed ? Optional.of(CLOSED) : Optional.empty();
  }

  private static ConnectionFailure ofDescription(Status status) {
    String said = firstLine(status.getDescription());
    if (said.startsWith("Network closed for unknown reason")) {
      return CLOSED;
    }
    if (said.startsWith(SentMark.NO_CONNECTION)
        || said.startsWith(PulledStream.SILENCE)
        || (status.getCode() == Status.Code.DEADLINE_EXCEEDED && said.contains("CallOptions"))) {
      return TIMEOUT;
    }
    // A node's refusal begins with its result code, which may have the same name as gRPC's.
    String code = status.getCode().name();
    String text = said.startsWith(code) ? said : code + (said.isEmpty() ? "" : ", " + said);
    String cause = status.getCause() == null ? "" : firstLine(status.getCause().getMessage());
    return new ConnectionFailure(Kind.OTHER, text + (cause.isEmpty() ? "" : " (" + cause + ")"));
  }

  private static Optional<ConnectionFailure> found(Kind kind, String reason) {
    return Optional.of(new ConnectionFailure(kind, reason));
  }

  private static String firstLine(String text) {
    return text == null ? "" : text.lines().findFirst().orElse("");
  }
}
