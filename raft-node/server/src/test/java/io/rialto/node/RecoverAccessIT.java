package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody is locked out for ever who can start a node. */
@Tag("full")
@Tag("suite-cluster")
class RecoverAccessIT {

  private static final String FORGOTTEN = "nobody remembers this";
  private static final String NEW = "written down this time";

  @Test
  void whoeverForgetsThePasswordStartsNodesWithANewOne() throws IOException {
    Path directory = NodeProcesses.directory("recover-access");
    Path file = Files.writeString(directory.resolve("password"), NEW + "\n");
    try (NodeProcesses nodes = new NodeProcesses(directory, NodeProcesses.NO_ENVIRONMENT)) {
      nodes.startAll();
      nodes.awaitAdded("n1", "request-1");
      closeAs(nodes, FORGOTTEN);
      assertThat(logIn(nodes, NEW).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);

      for (String node : NodeProcesses.IDS) {
        nodes.process(node).destroyForcibly().onExit().join();
        nodes.start(node, "--recover-access=" + file);
      }

      await()
          .atMost(NodeProcesses.PATIENCE)
          .pollInterval(Duration.ofMillis(200))
          .ignoreException(StatusRuntimeException.class)
          .until(() -> logIn(nodes, NEW).getCode() == ResultCode.OK);
      assertThat(logIn(nodes, FORGOTTEN).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);
    }
  }

  private static void closeAs(NodeProcesses nodes, String password) {
    ManagedChannel channel = nodes.channel("n1");
    CloseRequest close = CloseRequest.newBuilder().setUser("root").setPassword(password).build();
    try {
      assertThat(calls(channel).close(close).getCode()).isEqualTo(ResultCode.OK);
    } finally {
      channel.shutdownNow();
    }
  }

  private static LogInReply logIn(NodeProcesses nodes, String password) {
    ManagedChannel channel = nodes.channel("n1");
    try {
      return calls(channel)
          .logIn(LogInRequest.newBuilder().setUser("root").setPassword(password).build());
    } finally {
      channel.shutdownNow();
    }
  }

  private static AccessGrpc.AccessBlockingStub calls(ManagedChannel channel) {
    return AccessGrpc.newBlockingStub(channel).withDeadlineAfter(30, TimeUnit.SECONDS);
  }
}
