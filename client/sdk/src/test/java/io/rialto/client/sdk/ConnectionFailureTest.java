package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.rialto.client.sdk.ConnectionFailure.Kind;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

/** The causes that {@code ConnectionCausesTest} cannot produce on loopback with one JDK. */
class ConnectionFailureTest {

  @Test
  void whatCanPassIsNotPermanent() {
    Map.of(
            new RuntimeException(new UnknownHostException("n1")),
            Kind.UNKNOWN_HOST,
            new SSLHandshakeException("failed").initCause(new SocketException("Connection reset")),
            Kind.CLOSED,
            new ConnectException("connection timed out after 30000 ms"),
            Kind.TIMEOUT,
            new SSLHandshakeException("handshake timed out after 10000ms"),
            Kind.TIMEOUT,
            new SSLHandshakeException("Received fatal alert: internal_error"),
            Kind.OTHER)
        .forEach(
            (cause, kind) ->
                assertThat(of(cause))
                    .returns(kind, ConnectionFailure::kind)
                    .returns(false, ConnectionFailure::isPermanent));
  }

  @Test
  void anAlertIsKnownInTheWordsOfNewerJdks() {
    String said = "(certificate_required) Received fatal alert: certificate_required";

    assertThat(of(new SSLHandshakeException(said)).kind()).isEqualTo(Kind.CLIENT_CERTIFICATE);
  }

  @Test
  void anUnknownCauseKeepsItsWordsInOneLine() {
    assertThat(of(new SocketException("No route to host")).reason())
        .isEqualTo("UNAVAILABLE, io exception (No route to host)");
  }

  @Test
  void aRefusalsCodeIsGivenOnce() {
    String said = "PERMISSION_DENIED: alice may not upgrade";

    assertThat(Wires.describe(Status.PERMISSION_DENIED.withDescription(said))).isEqualTo(said);
  }

  private static ConnectionFailure of(Throwable cause) {
    return ConnectionFailure.of(
        Status.UNAVAILABLE.withDescription("io exception\nChannel Pipeline").withCause(cause));
  }
}
