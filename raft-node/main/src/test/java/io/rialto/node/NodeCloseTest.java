package io.rialto.node;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.ingress.TestNode;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.member.Member;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.proto.trading.ResultCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A closed node leaves no thread, port or open file, however far it got. */
@Tag("full")
@Isolated
class NodeCloseTest {
  /** Pools that all nodes of a JVM share, and the test's own. */
  private static final String SHARED =
      "(grpc-|ForkJoinPool|CompletableFuture|globalEventExecutor|process reaper|timer|junit-|awaitility|raft-(replies|entries)).*";

  private final Set<Thread> before = Thread.getAllStackTraces().keySet();
  private final Member.Address health = new Member.Address("127.0.0.1", FreePorts.next());
  @TempDir private Path work;
  private NodeCluster cluster;

  @BeforeEach
  void configure() throws Exception {
    cluster = new NodeCluster(work, "n1", "n2");
    cluster.useTls(new TestCa(work).issue("127.0.0.1"));
  }

  @Test
  void afterServing() {
    cluster.start("n1");
    cluster.addOptions("--health=" + health);
    cluster.start("n2");
    assertThat(cluster.execute(TestNode.add("alice", 1)).getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void duringAStartThatWaitsForAnotherMember() {
    cluster.addOptions("--health=" + health);
    cluster.start("n1");
    await().atMost(PATIENCE).ignoreExceptions().until(() -> cluster.status("n1").getBlank());
  }

  @Test
  void afterAnOpenThatFailsHalfway() {
    cluster.addOptions("--recover-access=" + work.resolve("missing"));
    assertThatThrownBy(() -> cluster.open("n1"))
        .cause()
        .isInstanceOfSatisfying(
            StartException.class, failure -> assertThat(failure.code()).isEqualTo(ExitCode.USAGE));
  }

  @Test
  void afterAStartThatFails() throws IOException {
    cluster.startAll();
    cluster.awaitReady();
    cluster.stopAll();
    Path group = StoredReplica.group(cluster.directoryOf("n1"), cluster.clusterId());
    Files.writeString(group.resolve("current/raft-meta.conf"), "garbage");
    cluster.start("n1");
    assertThatThrownBy(() -> cluster.awaitStart("n1")).hasCauseInstanceOf(StartException.class);
    cluster.halts.clear();
  }

  @AfterEach
  void nothingIsLeft() throws IOException {
    cluster.close();

    assertThat(cluster.halts).isEmpty();
    health.requireFree("--health");
    for (Member member : cluster.members()) {
      member.raft().requireFree("--members");
      member.service().requireFree("--members");
    }
    assertThat(openFiles()).isEmpty();
    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(newThreads()).isEmpty());
  }

  private List<String> newThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread))
        .map(Thread::getName)
        .filter(name -> !name.matches(SHARED))
        .toList();
  }

  /** Only Linux resolves descriptors to their files. */
  private List<Path> openFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (File descriptor : new File("/dev/fd").listFiles()) {
      files.add(descriptor.getCanonicalFile().toPath());
    }
    return files.stream().filter(file -> file.startsWith(work)).toList();
  }
}
