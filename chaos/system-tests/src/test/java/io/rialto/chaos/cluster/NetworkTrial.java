package io.rialto.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What a network must do to a real cluster, whatever it is made of. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("suite-cluster")
abstract class NetworkTrial {

  /** Cold programs on a slow and busy machine. */
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  private static final Duration ONE_WAY = Duration.ofMillis(100);
  private static final int COMMANDS = 50;

  private ProcessCluster cluster;
  private NodeStatuses statuses;
  private RialtoClient client;

  abstract ClusterKind kind();

  /** A long cut lasts until a node has renewed a hanging connection so often. */
  abstract int renewalsDuringACut();

  @BeforeAll
  void start() throws IOException, InterruptedException {
    Optional<String> lacking = kind().lacking(BuiltPrograms.find());
    assumeTrue(lacking.isEmpty(), () -> "skipped: " + lacking.get());
    Files.createDirectories(Path.of("target"));
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "network-");
    cluster =
        (ProcessCluster)
            kind()
                .create(
                    new ClusterPlan(folder, folder, 3, 0, 1, true),
                    BuiltPrograms.find(),
                    line -> {});
    for (String node : cluster.nodes()) {
      cluster.setEnvironment(node, Map.of("RIALTO_LOG_LEVEL", "io.rialto=debug"));
    }
    cluster.startNodes();
    statuses = new NodeStatuses(cluster.file());
    client = RialtoClient.connect(cluster.file().clientOptions().withDeadline(PATIENCE));
  }

  @AfterEach
  void heal() throws ClusterException, InterruptedException {
    Network.of(cluster).get().heal();
    for (String node : cluster.nodes()) {
      cluster.awaitReady(node);
    }
  }

  @AfterAll
  void stop() throws ClusterException {
    if (cluster != null) {
      cluster.stopByForce();
    }
    if (client != null) {
      client.abort();
      statuses.close();
    }
  }

  @Test
  void aLeaderThatIsCutOffIsReplacedAndStepsDownAndFollowsWhenHealed()
      throws IOException, InterruptedException {
    String old = leader();
    Partition.alone(cluster.nodes(), old).cut(Network.of(cluster).get());

    await().atMost(PATIENCE).until(() -> statuses.readyLeader(), who -> isOther(who, old));
    add();
    await().atMost(PATIENCE).until(() -> role(old), role -> role == Role.FOLLOWER);
    long reached = applied(leader());
    assertThat(applied(old)).isLessThan(reached);

    long healedAt = System.nanoTime();
    Network.of(cluster).get().heal();
    await().atMost(PATIENCE).until(() -> applied(old), applied -> applied >= reached);
    printTime("a leader that was cut off has what it missed", healedAt);
  }

  @Test
  void aNodeCutOffForLongIsBackOverANewConnection() throws IOException, InterruptedException {
    String cutOff = follower();
    Partition.alone(cluster.nodes(), cutOff).cut(Network.of(cluster).get());
    awaitRenewals(leader(), cutOff);
    add();
    long reached = applied(leader());

    long healedAt = System.nanoTime();
    Network.of(cluster).get().heal();
    await().atMost(PATIENCE).until(() -> applied(cutOff), applied -> applied >= reached);

    printTime("a follower has what it missed", healedAt);
  }

  @Test
  void nodesThatWereAllAloneForLongElectALeaderOverNewConnections()
      throws IOException, InterruptedException {
    new Partition(Partition.ways(cluster.nodes())).cut(Network.of(cluster).get());
    awaitRenewals("n1", "n2");

    long healedAt = System.nanoTime();
    Network.of(cluster).get().heal();
    add();

    printTime("nodes that were all alone acknowledge a command", healedAt);
  }

  /** How often a node has given up its connection to a silent peer and begun a new one. */
  private long renewals(String node, String peer) throws IOException {
    try (Stream<String> lines = Files.lines(cluster.log(node))) {
      return lines.filter(line -> line.contains(peer + " is silent: its connections")).count();
    }
  }

  /** TCP retransmits at ever longer intervals, so a connection that is kept would hang on. */
  private void awaitRenewals(String node, String peer) throws IOException {
    long enough = renewals(node, peer) + renewalsDuringACut();
    await().atMost(PATIENCE).until(() -> renewals(node, peer) >= enough);
  }

  @Test
  void aDelayBetweenTheNodesIsSeenInEveryAnswer() throws Exception {
    add();
    String leader = leader();
    for (String node : cluster.nodes()) {
      if (!node.equals(leader)) {
        Network.of(cluster).get().shape(leader, node, Traffic.delayed(ONE_WAY, Duration.ZERO));
      }
    }

    long began = System.nanoTime();
    add();

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(ONE_WAY);
  }

  @Test
  void aTenthOfThePacketsLostLosesNoCommand() throws IOException, InterruptedException {
    for (Way way : Partition.ways(cluster.nodes())) {
      Network.of(cluster).get().shape(way.from(), way.to(), Traffic.losing(0.1));
    }

    for (int i = 0; i < COMMANDS; i++) {
      add();
    }
  }

  private void add() throws IOException {
    Command command =
        Command.newBuilder()
            .setKind(CommandKind.ADD)
            .setUser("alice")
            .setAmountCents(10_000)
            .build();
    assertThat(client.execute(command).kind()).isEqualTo(CommandResult.Kind.DONE);
  }

  private String leader() {
    return await().atMost(PATIENCE).until(() -> statuses.readyLeader(), Optional::isPresent).get();
  }

  private String follower() {
    String leader = leader();
    return cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().get();
  }

  private static boolean isOther(Optional<String> leader, String old) {
    return leader.filter(node -> !node.equals(old)).isPresent();
  }

  private Role role(String node) throws InterruptedException {
    return Optional.ofNullable(statuses.all().get(node))
        .map(NodeStatus::getRole)
        .orElse(Role.ROLE_UNSPECIFIED);
  }

  private long applied(String node) throws InterruptedException {
    return Optional.ofNullable(statuses.all().get(node))
        .map(NodeStatus::getAppliedLogIndex)
        .orElse(0L);
  }

  private void printTime(String what, long healedAt) {
    Duration taken = Duration.ofNanos(System.nanoTime() - healedAt);
    System.out.println(kind() + ": " + what + " " + taken.toMillis() + " ms after healing");
  }
}
