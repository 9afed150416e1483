package io.rialto.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/operating/members.md on hosts of their own, while deposits go on. */
@Tag("full")
@Tag("extended")
class MovedHostsIT {
  private static final List<String> FIRST = List.of("n1", "n2", "n3");
  private static final List<String> LAST = List.of("n1", "n2", "n3.2");

  private Path folder;
  private NamespaceHosts hosts;

  @Test
  void aLoopbackNodeGrowsAndMovesAndLosesNothing() throws IOException, InterruptedException {
    Optional<String> lacking = NamespaceSupport.lacking();
    assumeTrue(lacking.isEmpty(), () -> "skipped: " + lacking.get());
    folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "moved-hosts-");
    try (NamespaceHosts opened = new NamespaceHosts(folder, 10)) {
      hosts = opened;
      leaveLoopback();
      long cents;
      try (Deposits deposits = new Deposits(hosts.allEndpoints())) {
        grow(deposits);
        moveEachInTurn(deposits);
        renumber(deposits);
        replace(deposits);
        killEachInTurn(deposits);
        cents = 100 + deposits.finish();
      }
      assertThat(Deposits.cash(hosts.allEndpoints())).isEqualTo(cents);

      hosts.rialto("backup", path("backup"), "--endpoints", hosts.endpoints());
      hosts.stopAll();
      hosts.rialto("restore", path("backup"), "--data", path("restored"));
      assertServesWithoutMoves("restored", cents);
      hosts.rialto("cluster", "recover", "--from", path("n1"), "--to", path("recovered"));
      assertServesWithoutMoves("recovered", cents);
    }
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  /** As the Debian package's node.conf has them. */
  private static List<String> packaged() {
    return List.of("--id", "n1", "--members", "n1=127.0.0.1:7101/127.0.0.1:7001");
  }

  private void leaveLoopback() throws IOException, InterruptedException {
    hosts.start("n1", 1, packaged(), "--bootstrap");
    hosts.awaitLog("n1", "serving on");
    hosts.rialtoOn(1, "add", Deposits.USER, "1", "--endpoints", "127.0.0.1:7001");
    hosts.stop("n1");
    hosts.start("n1", 1, packaged(), "--move-to", hosts.addresses(1));
    hosts.awaitHealthy();
    assertThat(hosts.cluster("move", "--keep-data")).contains("recorded the addresses of n1");
  }

  private List<String> joined(String id) {
    return List.of("--id", id, "--join", hosts.endpoint(1));
  }

  private void grow(Deposits deposits) throws IOException, InterruptedException {
    for (int host = 2; host <= 3; host++) {
      hosts.start("n" + host, host, joined("n" + host));
      hosts.awaitHealthy();
      deposits.awaitMore();
    }
  }

  private void moveEachInTurn(Deposits deposits) throws IOException, InterruptedException {
    for (String id : FIRST) {
      int host = 4 + FIRST.indexOf(id);
      hosts.cluster("lead", id);
      hosts.stop(id);
      deposits.awaitMore();
      hosts.start(
          id, host, id.equals("n1") ? packaged() : joined(id), "--move-to", hosts.addresses(host));
      hosts.cluster("move", id, "--keep-data", "--to", hosts.addresses(host));
      hosts.awaitHealthy();
    }
  }

  private void renumber(Deposits deposits) throws IOException, InterruptedException {
    hosts.stopAll();
    for (String id : FIRST) {
      hosts.start(id, 7 + FIRST.indexOf(id), hosts.voter(id, FIRST, 7), "--override-moves");
    }
    hosts.awaitHealthy();
    assertThat(hosts.cluster("move", "--keep-data")).contains("addresses of n1, n2, n3");
    for (String id : FIRST) {
      hosts.stop(id);
      hosts.start(id, 7 + FIRST.indexOf(id), hosts.voter(id, FIRST, 7));
      hosts.awaitHealthy();
      deposits.awaitMore();
    }
  }

  private void replace(Deposits deposits) throws IOException, InterruptedException {
    hosts.kill("n3");
    hosts.start("n3.2", 10, List.of("--id", "n3.2", "--join", hosts.endpoint(7)));
    hosts.cluster("replace", "n3");
    hosts.awaitHealthy();
    deposits.awaitMore();
  }

  private void killEachInTurn(Deposits deposits) throws IOException, InterruptedException {
    for (String id : LAST) {
      hosts.cluster("lead", id);
      hosts.kill(id);
      deposits.awaitMore();
      hosts.restart(id);
      hosts.awaitHealthy();
    }
  }

  /** On the first three hosts, where no recorded move has a member. */
  private void assertServesWithoutMoves(String data, long cents)
      throws IOException, InterruptedException {
    Properties identity = new Properties();
    try (var stored = Files.newBufferedReader(folder.resolve(data + "/n1/identity.properties"))) {
      identity.load(stored);
    }
    for (String id : LAST) {
      hosts.start(
          data + "/" + id,
          1 + LAST.indexOf(id),
          hosts.voter(id, LAST, 1),
          "--cluster-id",
          identity.getProperty("cluster"));
    }
    hosts.awaitHealthy();
    assertThat(Deposits.cash(hosts.allEndpoints())).isEqualTo(cents);
    assertThat(hosts.statuses()).hasSize(3).flatExtracting(NodeStatus::getMovesList).isEmpty();
    hosts.stopAll();
  }
}
