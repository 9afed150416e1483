package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.rialto.node.ingress.TestNode;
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
import org.junit.jupiter.api.io.TempDir;

/** Nobody is locked out for ever who can start a node. */
@Tag("full")
@Tag("suite-cluster")
class RecoverAccessIT {

  private static final String FORGOTTEN = "nobody remembers this";
  private static final String NEW = "written down this time";

  @Test
  void whoeverForgetsThePasswordStartsNodesWithANewOne(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("password"), NEW + "\n");
    try (NodeCluster nodes = new NodeCluster(directory, "n1", "n2", "n3")) {
      nodes.startAll();
      nodes.execute(TestNode.add("alice", 1));
      nodes.awaitReady();
      CloseRequest close = CloseRequest.newBuilder().setUser("root").setPassword(FORGOTTEN).build();
      assertThat(calls(nodes).close(close).getCode()).isEqualTo(ResultCode.OK);
      assertThat(logIn(nodes, NEW).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);

      nodes.stopAll();
      nodes.addOptions("--recover-access=" + file);
      nodes.startAll();

      await()
          .atMost(TestNode.PATIENCE)
          .pollInterval(Duration.ofMillis(200))
          .ignoreException(StatusRuntimeException.class)
          .until(() -> logIn(nodes, NEW).getCode() == ResultCode.OK);
      assertThat(logIn(nodes, FORGOTTEN).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);
    }
  }

  private static LogInReply logIn(NodeCluster nodes, String password) {
    return calls(nodes)
        .logIn(LogInRequest.newBuilder().setUser("root").setPassword(password).build());
  }

  private static AccessGrpc.AccessBlockingStub calls(NodeCluster nodes) {
    return AccessGrpc.newBlockingStub(nodes.channel("n1")).withDeadlineAfter(30, TimeUnit.SECONDS);
  }
}
