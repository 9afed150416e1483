package io.rialto.node.raft.ratis;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.reflect.Reflection;
import com.google.common.util.concurrent.MoreExecutors;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Races that Ratis has fixed since its release, each forced on a real server. */
@Tag("full")
@Tag("suite-cluster")
class UpstreamFixesTest {
  @TempDir Path directory;

  @BeforeAll
  static void neverExitTheTest() {
    ExitUtils.disableSystemExit();
  }

  @Test
  void aLeaderTakesEntriesAfterATransferThatFailsAtOnce() throws IOException {
    try (InProcessCluster cluster = threeVoters()) {
      cluster.awaitAgreementAt(cluster.add("alice", "before").index());
      RaftNode leader = cluster.node(cluster.leader());
      RaftServer.Division server = InProcessCluster.division(leader);
      LogAppender sender = anySender(server);
      await()
          .atMost(PATIENCE)
          .until(() -> sender.getFollower().getMatchIndex() == leader.machine().lastLogIndex());
      String dead = sender.getFollowerId().toString();
      cluster.stop(dead);
      // The request to the dead voter then fails before Ratis looks at its result.
      RatisInternals.replaceServerExecutor(
          server, pool -> MoreExecutors.newDirectExecutorService());

      assertThat(leader.leader().transferLeadership(dead))
          .failsWithin(PATIENCE)
          .withThrowableThat()
          .withMessageContaining("COMPLETED_EXCEPTIONALLY");

      long term = leader.machine().leadership().term();
      assertThat(leader.machine().submit(InProcessCluster.addition(leader, "alice", "after"), term))
          .succeedsWithin(PATIENCE);
    }
  }

  @Test
  void anAcknowledgementThatOvertakesARequestFailsNoSender() throws IOException {
    try (InProcessCluster cluster = threeVoters()) {
      cluster.add("alice", "first");
      cluster.add("alice", "second");
      long last = cluster.add("alice", "third").index();
      RaftServer.Division server = InProcessCluster.division(cluster.node(cluster.leader()));
      LogAppender real = anySender(server);
      FollowerInfo follower = real.getFollower();
      await().atMost(PATIENCE).until(() -> follower.getMatchIndex() == last);

      follower.increaseNextIndex(last);
      assertThat(follower.getNextIndex()).isEqualTo(last + 1);

      AtomicLong next = new AtomicLong(last - 1);
      FollowerInfo overtaken =
          Reflection.newProxy(
              FollowerInfo.class,
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "getNextIndex" -> next.get();
                    // Ratis asks for this between its two reads of the next index.
                    case "getSnapshotIndex" -> {
                      next.set(last);
                      yield 0L;
                    }
                    // So that no heartbeat is due.
                    case "getLastRpcResponseTime",
                        "getLastRpcSendTime",
                        "getLastHeartbeatSendTime" ->
                        Timestamp.currentTime();
                    default -> method.invoke(follower, arguments);
                  });
      Sender sender = new Sender(server, real.getLeaderState(), overtaken);

      assertThat(sender.newAppendEntriesRequest(1, false)).isNull();
      assertThat(next).hasValue(last);
    }
  }

  @Test
  void aClosingLogEndsItsEvictionThreadBeforeItTakesItsLock() throws IOException {
    InProcessCluster cluster = oneVoter();
    RaftServer.Division server = InProcessCluster.division(cluster.only());
    Thread eviction = threadOf(server, "cacheEviction");
    Lock reading = RatisInternals.logLock(server.getRaftLog()).readLock();
    CompletableFuture<Void> closed;

    reading.lock();
    try {
      closed = CompletableFuture.runAsync(() -> close(server), task -> new Thread(task).start());
      await().atMost(PATIENCE).until(() -> !eviction.isAlive());
    } finally {
      reading.unlock();
    }

    assertThat(closed).succeedsWithin(PATIENCE);
    cluster.close();
  }

  @Test
  void aNodeStopsAlthoughItsApplyThreadFailsMeanwhile() throws IOException {
    InProcessCluster cluster = oneVoter();
    RaftServer.Division server = InProcessCluster.division(cluster.only());
    Thread applying = threadOf(server, "StateMachineUpdater");
    cluster.hold(server.getId().toString());
    cluster.tick();
    await().atMost(PATIENCE).until(() -> isIn(applying, "onItsWay"));
    CompletableFuture<Void> closed = CompletableFuture.runAsync(cluster::close);
    await().atMost(PATIENCE).until(() -> threads().anyMatch(each -> isIn(each, "stopAndJoin")));

    applying.interrupt();

    assertThat(closed).succeedsWithin(PATIENCE);
    await().atMost(PATIENCE).until(() -> !applying.isAlive());
  }

  /** With timeouts so long that a busy host causes neither an election nor a heartbeat. */
  private InProcessCluster threeVoters() {
    return InProcessCluster.withOneCandidate(
        directory,
        new RaftSettings(
            PATIENCE, PATIENCE.multipliedBy(2), 1_000, 1 << 20, UpkeepSettings.standard()));
  }

  private InProcessCluster oneVoter() {
    return InProcessCluster.lone(
        directory, RaftSettings.standard(), new HostedTrading(MachineLimits.standard()));
  }

  private static void close(RaftServer.Division server) {
    try {
      server.getRaftLog().close();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static LogAppender anySender(RaftServer.Division server) {
    Object leader = ((Optional<?>) call(call(server, "getRole"), "getLeaderState")).orElseThrow();
    return (LogAppender) ((Stream<?>) call(leader, "getLogAppenders")).findAny().orElseThrow();
  }

  private static Object call(Object target, String name) {
    try {
      Method method = target.getClass().getDeclaredMethod(name);
      method.setAccessible(true);
      return method.invoke(target);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Earlier tests' nodes have the same names, and older threads. */
  private static Thread threadOf(RaftServer.Division server, String job) {
    return threads()
        .filter(thread -> thread.getName().startsWith(server.getMemberId() + "-" + job))
        .max(Comparator.comparingLong(Thread::threadId))
        .orElseThrow();
  }

  private static Stream<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream();
  }

  private static boolean isIn(Thread thread, String method) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }
}
