package io.rialto.node.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Closer;
import io.rialto.node.FreePorts;
import io.rialto.node.Node;
import io.rialto.node.NodeCluster;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity;
import io.rialto.node.lifecycle.DataDirectory;
import io.rialto.node.lifecycle.NodeConfig;
import io.rialto.node.lifecycle.NodeHooks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.repair.Restart;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.cluster.MemberMove;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes that come with {@code --join}. */
@Tag("extended")
class JoiningTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path work;
  private final List<Newcomer> newcomers = new ArrayList<>();
  private NodeCluster cluster;

  private final class Newcomer implements Restart {
    private final Path directory;
    private final List<String> options;
    private String address = freeAddresses();
    private volatile Node node;
    private volatile boolean wantsRestart;
    private int restarts;

    Newcomer(String name, String... options) {
      directory = work.resolve(name);
      this.options = new ArrayList<>(List.of(options));
      this.options.add("--join=" + cluster.endpoint("n1"));
      newcomers.add(this);
    }

    NodeConfig config() {
      Stream<String> own =
          Stream.of("--data=" + directory, "--address=" + address, "--disk-free-percent-min=0");
      return NodeCluster.config(
          Stream.concat(own, options.stream()),
          new HostedTrading(MachineLimits.standard()),
          NodeHooks.NONE);
    }

    Newcomer open() throws StartException, InterruptedException {
      node = Node.open(config(), (code, why, cause) -> cluster.halts.add(code + " " + why), this);
      return this;
    }

    void start() {
      Node opened = node;
      inBackground(
          () -> {
            opened.start();
            return opened;
          });
    }

    void stop() {
      if (node != null) {
        node.close();
        node = null;
      }
    }

    String id() throws IOException {
      return JoinRecord.in(directory).orElseThrow().self().id();
    }

    /** Restarts the node if it has asked for that. */
    boolean isReady() throws StartException, InterruptedException {
      if (wantsRestart) {
        stop();
        wantsRestart = false;
        restarts++;
        open().start();
      }
      return node.raft().monitor().ready();
    }

    @Override
    public Optional<String> purpose() {
      return Optional.empty();
    }

    @Override
    public void now(String purpose) {
      wantsRestart = true;
    }
  }

  private static String freeAddresses() {
    return "127.0.0.1:" + FreePorts.next() + "/127.0.0.1:" + FreePorts.next();
  }

  private static <T> FutureTask<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task, "newcomer").start();
    return task;
  }

  private void found() {
    cluster = new NodeCluster(work, "n1");
    cluster.startAll();
    cluster.awaitReady();
  }

  private void awaitVoters(int count) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              boolean areReady = true;
              for (Newcomer newcomer : newcomers) {
                areReady &= newcomer.isReady();
              }
              return areReady && cluster.status("n1").getMembersCount() == count;
            });
    assertThat(cluster.halts).isEmpty();
  }

  @AfterEach
  void stop() {
    newcomers.stream()
        .map(one -> CompletableFuture.runAsync(one::stop, stop -> new Thread(stop).start()))
        .toList()
        .forEach(CompletableFuture::join);
    cluster.close();
  }

  @Test
  void fiveThatStartTogetherBecomeVotersWithoutARestart() throws Exception {
    found();
    for (String name : List.of("a", "b", "c", "d", "e")) {
      new Newcomer(name).open();
    }
    newcomers.forEach(Newcomer::start);

    awaitVoters(6);

    assertThat(newcomers).extracting(Newcomer::id).containsExactly("n2", "n3", "n4", "n5", "n6");
    assertThat(newcomers).allMatch(newcomer -> newcomer.restarts == 0);
  }

  @Test
  void twoThatLeadersOfDifferentTermsHaveOfferedOneIdBothBecomeVoters() throws Exception {
    found();
    Newcomer first = new Newcomer("a").open();
    cluster.stop("n1");
    cluster.startAll();
    Newcomer second = new Newcomer("b").open();
    assertThat(second.id()).isEqualTo(first.id());

    newcomers.forEach(Newcomer::start);

    awaitVoters(3);
    assertThat(second.id()).isNotEqualTo(first.id());
  }

  @Test
  void aReadReplicaYieldsItsIdToAVoterThatHasAFloor() throws Exception {
    found();
    Newcomer replica = new Newcomer("a", "--read-replica").open();
    String id = replica.id();
    Newcomer voter = new Newcomer("b", "--id=" + id);
    String right = freeAddresses();
    voter.options.add("--listen=" + right);
    voter.open().node.start();
    voter.stop();

    replica.start();
    await().atMost(PATIENCE).until(replica::isReady);
    voter.address = right;
    voter.open().start();

    awaitVoters(2);
    assertThat(voter.id()).isEqualTo(id);
    assertThat(replica.id()).isNotEqualTo(id);
  }

  @Test
  void aNewcomerDoesNotInheritTheMoveOfAMemberWithItsId() throws Exception {
    found();
    Newcomer late = new Newcomer("a");
    String id;
    try (Closer resources = Closer.create()) {
      Membership own = DataDirectory.claim(late.config(), late, resources).membership();
      id = own.nodeId();
      MemberMove move =
          MemberMove.newBuilder()
              .setMember(Member.parseReachable(id, freeAddresses()).toProto())
              .setClusterId(own.clusterId())
              .setLogIndex(1)
              .build();
      own.moves().learn(List.of(move));
    }

    late.open().start();

    awaitVoters(2);
    assertThat(late.id()).isNotEqualTo(id);
  }

  @Test
  void ofTwoWithTheSameIdOptionOneBecomesItsSuccessor() throws Exception {
    found();
    new Newcomer("a", "--id=n7").open();
    new Newcomer("b", "--id=n7").open();

    newcomers.forEach(Newcomer::start);

    awaitVoters(3);
    assertThat(newcomers).extracting(Newcomer::id).containsExactlyInAnyOrder("n7", "n7.2");
  }

  @Test
  void anAddressCanBeCorrectedUntilTheAdmission() throws Exception {
    found();
    Newcomer newcomer = new Newcomer("a", "--id=n2");
    String right = freeAddresses();
    newcomer.options.add("--listen=" + right);
    newcomer.open().node.start();
    newcomer.stop();
    assertThat(Identity.isUnused(newcomer.directory)).as("Ratis has never run").isFalse();

    newcomer.address = right;
    newcomer.open().start();

    awaitVoters(2);
    assertThat(newcomer.id()).isEqualTo("n2");
    assertThat(DataFile.JOINING.in(newcomer.directory)).doesNotExist();
    newcomer.stop();
    newcomer.address = freeAddresses();
    assertThatThrownBy(newcomer::open).hasMessageContaining("--move-to " + newcomer.address);
  }

  @Test
  void aNodeWaitsForItsClusterAndSaysSo() throws Exception {
    cluster = new NodeCluster(work, "n1");
    String health = "127.0.0.1:" + FreePorts.next();
    Newcomer newcomer = new Newcomer("a", "--health=" + health);
    assertThatThrownBy(newcomer::open)
        .hasMessageContainingAll("connection refused", "--wait-for-cluster");

    newcomer.options.add("--wait-for-cluster");
    FutureTask<Newcomer> opening = inBackground(newcomer::open);

    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> whyNotReady(health).contains("waiting for the cluster"));
    assertThat(newcomer.directory).doesNotExist();
    cluster.startAll();
    await().atMost(PATIENCE).until(opening::isDone);
    opening.get().start();
    awaitVoters(2);
  }

  private static String whyNotReady(String health) throws IOException {
    var call =
        (HttpURLConnection) URI.create("http://" + health + "/ready").toURL().openConnection();
    try {
      return call.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE
          ? new String(call.getErrorStream().readAllBytes(), StandardCharsets.UTF_8)
          : "";
    } finally {
      call.disconnect();
    }
  }
}
