package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.UpgradeRowsReply;
import io.rialto.proto.cluster.UpgradeRowsRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster of the first release gets this version node by node, under load: it computes the same
 * as before until it is told to go on, and can be taken back until then.
 */
@Tag("full")
@Tag("P3")
class RollingUpgradeIT {
  private static final int ADDED_CENTS = 100;

  private final AtomicBoolean stopping = new AtomicBoolean();
  private final AtomicInteger added = new AtomicInteger();
  private NodeProcesses nodes;
  private CompletableFuture<Void> load;

  @BeforeEach
  void startTheFirstRelease() throws IOException {
    nodes = new NodeProcesses(NodeProcesses.directory("upgrade"), NodeProcesses.NO_ENVIRONMENT);
    for (String node : NodeProcesses.IDS) {
      nodes.startReleased(node);
    }
    nodes.awaitAdded("n1", "request-0");
    load = CompletableFuture.runAsync(this::add, task -> new Thread(task, "load").start());
  }

  @AfterEach
  void stop() {
    stopping.set(true);
    nodes.close();
  }

  /** One after the other, each acknowledged, through whichever node answers. */
  private void add() {
    while (!stopping.get()) {
      int number = added.get() + 1;
      nodes.awaitAdded(NodeProcesses.IDS.get(number % 3), "request-" + number);
      added.set(number);
    }
  }

  @Test
  void nothingIsLostWhileNodesGetThisVersionOneIsTakenBackAndRowsAreUpgraded() throws Exception {
    replace("n1", true);
    assertThat(nodes.status("n1").getRowForm()).isEqualTo(4);
    assertNoOrderIdReachesTheOldLeader();
    replace("n2", true);
    replace("n2", false);
    replace("n2", true);
    nodes.handOver("n3", "n1");
    assertThatThrownBy(() -> upgrade())
        .hasMessageContaining("n3 has a version that does not support");
    replace("n3", true);
    nodes.awaitSameHash();

    UpgradeRowsReply upgraded =
        await()
            .atMost(NodeProcesses.PATIENCE)
            .ignoreException(StatusRuntimeException.class)
            .until(this::upgrade, reply -> true);

    assertThat(upgraded.getLogIndex()).isPositive();
    awaitMore();
    stopping.set(true);
    load.get(NodeProcesses.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    nodes.awaitSameHash();
    for (String node : NodeProcesses.IDS) {
      NodeStatus status = nodes.status(node);
      assertThat(status.getRowForm()).isEqualTo(7);
      assertThat(status.getClusterLife()).isPositive();
    }
    assertThat(nodes.awaitCashCents("n1")).isEqualTo((added.get() + 1L) * ADDED_CENTS);
  }

  /** It would drop the id, and answer with NO_PENDING_BUY from its log. */
  private void assertNoOrderIdReachesTheOldLeader() {
    if (nodes.leader().equals("n1")) {
      nodes.handOver("n1", "n2");
    }
    Command named = Commands.commitBuy("alice", 7);
    ManagedChannel channel = nodes.channel("n1");
    try (RialtoClient client =
        RialtoClient.connect(ClientOptions.of(List.of(nodes.serviceAddress(nodes.leader()))))) {
      Reply forwarded =
          TradingGrpc.newBlockingStub(channel)
              .execute(ExecuteRequest.newBuilder().setCommand(named).build());
      assertThat(List.of(forwarded, client.execute(named).reply()))
          .allMatch(
              reply ->
                  reply.getCode() == ResultCode.UNAVAILABLE
                      && reply.getMessage().contains("cluster upgrade"));
    } finally {
      channel.shutdownNow();
    }
  }

  private UpgradeRowsReply upgrade() {
    return nodes.ask(
        nodes.leader(), calls -> calls.upgradeRows(UpgradeRowsRequest.getDefaultInstance()));
  }

  private void replace(String node, boolean byThisVersion) throws Exception {
    Process before = nodes.process(node);
    before.destroy();
    assertThat(before.waitFor(NodeProcesses.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    if (byThisVersion) {
      nodes.start(node);
    } else {
      nodes.startReleased(node);
    }
    await()
        .atMost(NodeProcesses.PATIENCE)
        .ignoreException(StatusRuntimeException.class)
        .until(() -> nodes.status(node).getReady());
    awaitMore();
    nodes.awaitSameHash();
  }

  private void awaitMore() {
    int before = added.get();
    await().atMost(NodeProcesses.PATIENCE).until(() -> added.get() >= before + 5);
  }
}
