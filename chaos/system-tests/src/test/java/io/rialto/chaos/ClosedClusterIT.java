package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users and their rights, as the verbs have them, on a cluster that was open. */
@Tag("full")
@Tag("suite-clients")
class ClosedClusterIT {

  private static String password;
  private static LinkedCheckout checkout;
  private static InProcessCli cli;
  private static CheckoutCluster cluster;

  @BeforeAll
  static void closeACluster() throws Exception {
    checkout = LinkedCheckout.make();
    cli = new InProcessCli(checkout);
    password = checkout.write("password.txt", "nobody guesses this\n").toString();
    cluster = CheckoutCluster.start(checkout);
    cli.ok("add", "bob", "50");
    cli.ok("access", "close", "root", "--password-file", password);
    assertThat(cli.run("add", "bob", "50").words()).contains("NOT_LOGGED_IN");
    checkout.ok("rialto", "login", "root", "--password-file", "password.txt");
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  @Test
  void aTraderHasWhatIsOwnAndAnAdministratorAll() throws IOException, InterruptedException {
    cli.ok("users", "add", "alice", "--role", "trader", "--as", "root");
    String next = cli.ok("users", "password", "alice", "--as", "root").strip();
    String code = next.substring(next.lastIndexOf(' ') + 1);
    assertThat(cli.ok("login", "ALICE", "--code", code, "--password-file", password))
        .contains("alice is logged in");

    cli.ok("add", "alice", "100", "--as", "Alice");
    LinkedCheckout.Ended foreign = cli.run("summary", "bob", "--as", "alice");
    assertThat(foreign.exitCode()).isEqualTo(1);
    assertThat(foreign.words()).contains("PERMISSION_DENIED").doesNotContain("50.00");
    assertThat(cli.run("dumplog", checkout.path("all.xml").toString(), "--as", "alice").exitCode())
        .isEqualTo(1);
    cli.ok("dumplog", checkout.path("all.xml").toString(), "--as", "root");

    cli.ok("login", "root", "--password-file", password);
    String n1 = "--endpoints=" + cluster.nodes().endpoint("n1");
    cli.ok("login", "root", "--password-file", password, n1);
    cli.ok("cluster", "lead", "n2", n1);
    cluster.nodes().stop("n2");
    cli.ok("users", "change", "alice", "--role", "viewer", "--premium");
    cli.ok("users", "change", "alice", "--disable");
    assertThat(cli.ok("users", "list")).containsPattern("alice +viewer +premium +disabled");
    assertThat(cli.run("add", "alice", "1", "--as", "alice").words()).contains("NOT_LOGGED_IN");
    assertThat(cli.run("login", "alice", "--password-file", password).words())
        .contains("WRONG_PASSWORD");
    // The leader gathers wrong passwords for a second before it logs them.
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .untilAsserted(
            () -> assertThat(cli.ok("users", "log")).contains("1 wrong passwords for alice"));
    cluster.nodes().start("n2");
    cluster.nodes().awaitReady();

    cli.ok("cluster", "status");
  }
}
