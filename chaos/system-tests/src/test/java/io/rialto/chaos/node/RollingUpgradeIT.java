package io.rialto.chaos.node;

import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.Releases;
import io.rialto.chaos.promises.TrialCluster;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.UpgradeRowsReply;
import io.rialto.proto.cluster.UpgradeRowsRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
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
@Tag("suite-repair")
class RollingUpgradeIT {
  private static final int ADDED_CENTS = 100;

  private final AtomicBoolean stopping = new AtomicBoolean();
  private final AtomicInteger added = new AtomicInteger();
  private Programs release;
  private TrialCluster cluster;
  private CompletableFuture<Void> load;

  @BeforeEach
  void startTheFirstRelease() throws IOException {
    release = Releases.firstWithCurrentLibraries();
    cluster = TrialCluster.create("upgrade", 3);
    for (String node : cluster.nodes()) {
      cluster.launch(release, node);
    }
    cluster.deposit("n1");
    load = CompletableFuture.runAsync(this::add, task -> new Thread(task, "load").start());
  }

  @AfterEach
  void stop() throws IOException {
    stopping.set(true);
    cluster.close();
  }

  /** One after the other, each acknowledged, through whichever node answers. */
  private void add() {
    while (!stopping.get()) {
      int number = added.get() + 1;
      cluster.deposit(cluster.nodes().get(number % 3));
      added.set(number);
    }
  }

  @Test
  void nothingIsLostWhileNodesGetThisVersionOneIsTakenBackAndRowsAreUpgraded() throws Exception {
    replace("n1", true);
    assertThat(cluster.status("n1").getRowForm()).isEqualTo(4);
    assertNoOrderIdReachesTheOldLeader();
    replace("n2", true);
    replace("n2", false);
    replace("n2", true);
    cluster.makeLead("n1");
    assertThatThrownBy(() -> upgrade())
        .hasMessageContaining("n3 has a version that does not support");
    replace("n3", true);
    cluster.awaitSameHash();

    UpgradeRowsReply upgraded = soon().until(this::upgrade, reply -> true);

    assertThat(upgraded.getLogIndex()).isPositive();
    awaitMore();
    stopping.set(true);
    load.get(TrialCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    cluster.awaitSameHash();
    for (String node : cluster.nodes()) {
      NodeStatus status = cluster.status(node);
      assertThat(status.getRowForm()).isEqualTo(10);
      assertThat(status.getClusterLife()).isPositive();
    }
    assertThat(cluster.depositedCents("n1")).isEqualTo((added.get() + 1L) * ADDED_CENTS);
  }

  /** It would drop the id, and answer with NO_PENDING_BUY from its log. */
  private void assertNoOrderIdReachesTheOldLeader() throws IOException {
    if (cluster.leader().equals("n1")) {
      cluster.makeLead("n2");
    }
    Command named = Commands.commitBuy("alice", 7);
    try (RialtoClient client =
        RialtoClient.connect(ClientOptions.of(List.of(cluster.endpoint(cluster.leader()))))) {
      Reply forwarded = cluster.node("n1").execute("", named);
      assertThat(List.of(forwarded, client.execute(named).reply()))
          .allMatch(
              reply ->
                  reply.getCode() == ResultCode.UNAVAILABLE
                      && reply.getMessage().contains("cluster upgrade"));
    }
  }

  private UpgradeRowsReply upgrade() {
    return cluster
        .node(cluster.leader())
        .admin()
        .upgradeRows(UpgradeRowsRequest.getDefaultInstance());
  }

  private void replace(String node, boolean byThisVersion) throws Exception {
    cluster.terminate(node);
    cluster.launch(byThisVersion ? BuiltPrograms.find() : release, node);
    soon().until(() -> cluster.status(node).getReady());
    awaitMore();
    cluster.awaitSameHash();
  }

  private void awaitMore() {
    int before = added.get();
    soon().until(() -> added.get() >= before + 5);
  }
}
