package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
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

  private InProcessCluster quietCluster() throws IOException {
    ExitUtils.disableSystemExit();
    RaftSettings settings =
        new RaftSettings(
            TIMEOUT, TIMEOUT.multipliedBy(2), 1_000, 1 << 20, UpkeepSettings.standard());
    return InProcessCluster.withOneCandidate(directory, settings);
  }

  /** A thread that reads the role during a step-down sees the leader's state with the next term. */
  @Test
  void aLookAtALeaderThatStepsDownDoesNotFail() throws Exception {
    try (InProcessCluster cluster = quietCluster()) {
      cluster.awaitAgreementAt(cluster.add("alice", "first").index());
      RaftServer.Division leader = InProcessCluster.division(cluster.node("n1"));
      AtomicLong term = (AtomicLong) field(field(leader, "state"), "currentTerm");

      term.incrementAndGet();
      try (SilentPeers peers = new SilentPeers(leader.getRaftServer(), List::of, TIMEOUT)) {
        assertThatIllegalStateException().isThrownBy(leader.getInfo()::getRoleInfoProto);
        assertThatNoException().isThrownBy(() -> peers.look(leader.getInfo()));
      } finally {
        term.decrementAndGet();
      }
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  @Test
  void aConnectionThatOnlyAwaitsItsNextHeartbeatIsKept() throws IOException {
    try (InProcessCluster cluster = quietCluster()) {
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
