package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users and their rights, as the verbs have them, on a cluster that was open. */
@Tag("full")
class ClosedClusterIT {

  private static final String PASSWORD = "password.txt";
  private static LinkedCheckout checkout;

  @BeforeAll
  static void closeACluster() throws IOException, InterruptedException {
    checkout = LinkedCheckout.make();
    checkout.write(PASSWORD, "nobody guesses this\n");
    checkout.ok("rialto", "cluster", "up", "--no-console");
    checkout.ok("rialto", "add", "bob", "50");
    checkout.ok("rialto", "access", "close", "root", "--password-file", PASSWORD);
    assertThat(checkout.run("rialto", "add", "bob", "50").words()).contains("NOT_LOGGED_IN");
    checkout.ok("rialto", "login", "root", "--password-file", PASSWORD);
  }

  @AfterAll
  static void stopCluster() throws IOException, InterruptedException {
    checkout.ok("rialto", "cluster", "down");
  }

  @Test
  void aTraderHasWhatIsOwnAndAnAdministratorAll() throws IOException, InterruptedException {
    checkout.ok("rialto", "users", "add", "alice", "--role", "trader", "--as", "root");
    String next = checkout.ok("rialto", "users", "password", "alice", "--as", "root").strip();
    String code = next.substring(next.lastIndexOf(' ') + 1);
    checkout.ok("rialto", "login", "alice", "--code", code, "--password-file", PASSWORD);

    checkout.ok("rialto", "add", "alice", "100", "--as", "alice");
    LinkedCheckout.Ended foreign = checkout.run("rialto", "summary", "bob", "--as", "alice");
    assertThat(foreign.exitCode()).isEqualTo(1);
    assertThat(foreign.words()).contains("PERMISSION_DENIED").doesNotContain("50.00");
    assertThat(checkout.run("rialto", "dumplog", "all.xml", "--as", "alice").exitCode())
        .isEqualTo(1);
    checkout.ok("rialto", "dumplog", "all.xml", "--as", "root");

    checkout.ok("rialto", "login", "root", "--password-file", PASSWORD);
    checkout.ok("rialto", "cluster", "lead", "n2");
    checkout.ok("rialto", "cluster", "kill", "n2");
    checkout.ok("rialto", "users", "change", "alice", "--role", "viewer", "--premium");
    checkout.ok("rialto", "users", "change", "alice", "--disable");
    assertThat(checkout.ok("rialto", "users", "list"))
        .containsPattern("alice +viewer +premium +disabled");
    assertThat(checkout.run("rialto", "add", "alice", "1", "--as", "alice").words())
        .contains("NOT_LOGGED_IN");
    assertThat(checkout.run("rialto", "login", "alice", "--password-file", PASSWORD).words())
        .contains("WRONG_PASSWORD");
    checkout.ok("rialto", "cluster", "restart", "n2");
    assertThat(checkout.ok("rialto", "users", "log")).contains("1 wrong passwords for alice");
    checkout.ok("rialto", "cluster", "status");
  }
}
