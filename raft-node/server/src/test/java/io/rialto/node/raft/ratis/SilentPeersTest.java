package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.RaftSettings;
import io.rialto.node.raft.RaftSettings.UpkeepSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SilentPeersTest {
  private static final Duration TIMEOUT = InProcessCluster.PATIENCE.multipliedBy(5);

  @TempDir Path directory;

  @Test
  void aConnectionThatOnlyAwaitsItsNextHeartbeatIsKept() throws IOException {
    ExitUtils.disableSystemExit();
    RaftSettings settings =
        new RaftSettings(
            TIMEOUT, TIMEOUT.multipliedBy(2), 1_000, 1 << 20, UpkeepSettings.standard());
    try (InProcessCluster cluster = InProcessCluster.withOneCandidate(directory, settings)) {
      cluster.awaitAgreementAt(cluster.add("alice", "first").index());
      RaftServer.Division leader = InProcessCluster.division(cluster.node("n1"));
      Object connection = connection(leader);

      await()
          .atMost(InProcessCluster.PATIENCE)
          .until(
              () ->
                  leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                      .allMatch(follower -> follower.getLastRpcElapsedTimeMs() > 7_000));

      assertThat(connection(leader)).isSameAs(connection);
    }
  }

  private static Object connection(RaftServer.Division leader) throws IOException {
    return ((RaftServerRpcWithProxy<?, ?>) leader.getRaftServer().getServerRpc())
        .getProxies()
        .getProxy(RaftPeerId.valueOf("n2"));
  }
}
