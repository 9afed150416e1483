package io.rialto.node.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.ClockRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeConnectionsTest {
  @Test
  void callsToARemovedNodeFailUntilItJoinsAgain() {
    Map<String, String> endpoints = new HashMap<>();
    Leaders leaders = new Leaders(null, "n1", endpoints);
    try (PeerClock peer = new PeerClock();
        NodeConnections connections =
            new NodeConnections(leaders, Runnable::run, Transport.plainText())) {
      connections.reconnect("n2");

      assertThatThrownBy(() -> readClock(connections))
          .isInstanceOfSatisfying(
              StatusRuntimeException.class,
              e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));

      endpoints.put("n2", peer.endpoint());

      assertThat(readClock(connections).getTimeMillis()).isPositive();
    }
  }

  private static ClockReading readClock(NodeConnections connections) {
    return PeersGrpc.newBlockingStub(connections.peer("n2"))
        .withWaitForReady()
        .readClock(ClockRequest.getDefaultInstance());
  }
}
