package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.Ports;
import io.rialto.chaos.ValidatedApi.Answer;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.console.ConsoleServer;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.sdk.ClientOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** Two gateways of one cluster, first without authentication and then with it. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("suite-console")
class HttpApiIT {
  private static final String PASSWORD = "nobody guesses this";
  private static final String DEPOSIT = "{'command':'ADD','user':'bob','amount':'10'}";

  private static LinkedCheckout checkout;
  private static InProcessCli cli;
  private static CheckoutCluster cluster;
  private static Path directory;
  private static ConsoleServer first;
  private static ConsoleServer second;
  private static ValidatedApi one;
  private static ValidatedApi other;

  @BeforeAll
  static void start() throws Exception {
    checkout = LinkedCheckout.make();
    cli = new InProcessCli(checkout);
    cluster = CheckoutCluster.start(checkout);
    directory = checkout.path("cluster");
    ClientOptions nodes = ClusterFile.load(directory).clientOptions();
    first = new ConsoleServer(nodes, ConsoleOptions.onLoopback(0, checkout.path("keys")));
    second = new ConsoleServer(nodes, ConsoleOptions.onLoopback(0, checkout.path("keys")));
    one = new ValidatedApi(first.address(), "");
    other = new ValidatedApi(second.address(), "");
  }

  @AfterAll
  static void stop() throws IOException {
    first.close();
    second.close();
    cluster.close();
  }

  @Test
  @Order(1)
  void theManualsExampleBuysOneShareAlsoWhenAnotherGatewayGetsItAgain() throws Exception {
    String page = Files.readString(BuiltPrograms.root().resolve("docs/coding/http-api.md"));
    String section = page.substring(page.indexOf("## Buy with a confirmation"));
    Path script = checkout.write("example.sh", section.split("```(bash)?", -1)[1]);
    checkout.setVariable("API", first.address().replaceFirst("/$", ""));
    assertThat(checkout.ok("/bin/sh", "-e", script.toString()))
        .doesNotContain("rejected", "\"duplicate\":true");
    checkout.setVariable("API", second.address().replaceFirst("/$", ""));
    assertThat(checkout.ok("/bin/sh", "-e", script.toString()))
        .doesNotContain("rejected", "\"duplicate\":false");

    Answer account = one.get("/summary?user=alice");
    assertThat(account.at("/summary/holdings/0/shares")).isEqualTo("1");
    assertThat(account.body().at("/summary/transactions")).hasSize(3);
  }

  @Test
  @Order(2)
  void aKeyIsRequiredBelongsToOneCommandAndIsScopedByAccount() throws Exception {
    assertThat(one.post("/commands", DEPOSIT).at("/message")).contains("Idempotency-Key");
    assertThat(one.command("k", DEPOSIT).status()).isEqualTo(200);
    Answer reused = other.command("k", DEPOSIT.replace("10", "11"));
    assertThat(reused.status()).isEqualTo(422);
    assertThat(reused.at("/message")).contains("Idempotency-Key k was used");
    assertThat(other.command("K", DEPOSIT.replace("bob", "eve")).status()).isEqualTo(200);
    assertThat(other.command("k", DEPOSIT.replace("bob", "eve")).at("/duplicate"))
        .isEqualTo("false");
    assertThat(
            one.post("/commands", DEPOSIT, "Idempotency-Key", "late", "Rialto-Sent-Millis", "1000")
                .status())
        .isEqualTo(503);

    assertThat(other.get("/summary?user=bob").at("/summary/cash")).isEqualTo("10.00");
  }

  @Test
  @Order(3)
  void everyShapeOfAnswerFitsTheSpecification() throws Exception {
    String buy = "{'command':'BUY','user':'alice','symbol':'ABC','shares':1}";
    assertThat(one.command("a", buy.replace("1}", "1000000}")).status()).isEqualTo(409);
    assertThat(one.command("s", buy.replace("BUY", "SELL").replace("1}", "9}")).at("/needed"))
        .isEqualTo("9");
    one.command("l", "{'command':'DUMPLOG','user':'alice','filename':'log'}");
    assertThat(one.get("/history?user=alice&quotes=false").body().findValuesAsString("event"))
        .contains("userCommand")
        .doesNotContain("quoteServer");
    assertThat(one.get("/history?user=nobody").body().get("events")).isEmpty();
    assertThat(one.get("/history?user=alice&upTo=1700000000000").status()).isEqualTo(400);
    one.command("b", buy);
    one.command(
        "c",
        "{'command':'SET_BUY_AMOUNT','user':'alice','symbol':'DEF','amount':'9','limit':'0.01'}");
    assertThat(one.command("d", "{'command':'DISPLAY_SUMMARY','user':'alice'}").status())
        .isEqualTo(200);
    assertThat(one.get("/summary?user=alice").at("/summary/buyTriggers/0/trigger"))
        .isEqualTo("0.01");
    assertThat(one.get("/summary?user=nobody").status()).isEqualTo(404);
    assertThat(one.get("/summary?user=alice&consistancy=stale").status()).isEqualTo(400);
    assertThat(one.command("e", " ".repeat(20_000)).status()).isEqualTo(413);
    assertThat(one.post("/methods/Buy", "{}").at("/message")).contains("there is no such method");
  }

  @Test
  @Order(3)
  void aRepeatedSummaryHasItsOwnLogIndex() throws Exception {
    String display = "{'command':'DISPLAY_SUMMARY','user':'eve'}";
    Answer shown = one.command("display", display);
    long deposited =
        one.command("more", DEPOSIT.replace("bob", "eve")).body().get("logIndex").asLong();

    Answer again = other.command("display", display);

    assertThat(again.at("/logIndex")).isEqualTo(shown.at("/logIndex"));
    assertThat(again.at("/summary/cash")).isEqualTo("30.00");
    assertThat(again.body().at("/summary/logIndex").asLong()).isGreaterThanOrEqualTo(deposited);
  }

  @Test
  @Order(4)
  void thePagesOfHistoryAddUpToTheWhole() throws Exception {
    List<JsonNode> paged = new ArrayList<>();
    int pages = 0;
    for (String upTo = ""; !upTo.equals("&upTo=null"); pages++) {
      Answer page = other.get("/history?user=alice&limit=2" + upTo);
      List<JsonNode> events = new ArrayList<>();
      page.body().get("events").forEach(events::add);
      paged.addAll(0, events);
      upTo = "&upTo=" + page.at("/next");
    }

    assertThat(pages).isGreaterThan(2);
    // The price of alice's trigger is fetched meanwhile, which may add an event.
    assertThat(one.get("/history?user=alice").body().get("events"))
        .startsWith(paged.toArray(JsonNode[]::new));
    assertThat(paged).anyMatch(event -> event.path("command").asString().equals("DISPLAY_SUMMARY"));
    assertThat(paged.get(0).get("funds").asString()).isEqualTo("5000.00");
  }

  @Test
  @Order(5)
  void aStoppingGatewayTurnsUnreadyGoesOnServingAndExits() throws Exception {
    List<Integer> ports = Ports.free(2);
    List<String> command = BuiltPrograms.find().console();
    command.addAll(
        List.of("--cluster=" + directory, "--port=" + ports.get(0), "--drain-seconds=8"));
    command.addAll(
        List.of("--health=127.0.0.1:" + ports.get(1), "--machine-keys=" + checkout.path("keys")));
    Process gateway =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(checkout.path("gateway.log").toFile())
            .start();
    try {
      ValidatedApi third = new ValidatedApi("http://127.0.0.1:" + ports.get(0) + "/", "");
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(() -> readiness(ports.get(1)) == 200);
      third.get("/summary?user=bob");

      gateway.destroy();

      await().until(() -> readiness(ports.get(1)) == 503);
      assertThat(third.get("/summary?user=bob").status()).isEqualTo(200);
      assertThat(gateway.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(gateway.exitValue()).isEqualTo(143);
    } finally {
      gateway.destroyForcibly();
    }
  }

  private static int readiness(int port) throws IOException, InterruptedException {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/ready")).build(),
            HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  @Test
  @Order(6)
  void aTokenCountsAtEveryGatewayAndGivesOnlyItsUsersRights() throws Exception {
    String password = checkout.write("password.txt", PASSWORD).toString();
    cli.ok("access", "close", "root", "--password-file", password);
    cli.ok("login", "root", "--password-file", password);
    cli.ok("users", "add", "bob");
    String next = cli.ok("users", "password", "bob").strip();
    cli.ok(
        "login",
        "bob",
        "--code",
        next.substring(next.lastIndexOf(' ') + 1),
        "--password-file",
        password);
    ValidatedApi root = other.loggedIn("root", PASSWORD);
    ValidatedApi bob = new ValidatedApi(other.gateway(), one.loggedIn("bob", PASSWORD).token());

    assertThat(root.command("same", DEPOSIT).at("/duplicate")).isEqualTo("false");
    assertThat(bob.command("same", DEPOSIT).at("/duplicate")).isEqualTo("false");
    assertThat(bob.get("/summary?user=bob").at("/summary/cash")).isEqualTo("30.00");
    assertThat(bob.get("/history?user=bob").status()).isEqualTo(200);
    for (String read : List.of("/summary?user=alice", "/history?user=alice")) {
      assertThat(root.get(read).status()).isEqualTo(200);
      assertThat(bob.get(read).status()).isEqualTo(403);
      assertThat(other.get(read).status()).isEqualTo(401);
    }
    assertThat(bob.command("x", DEPOSIT.replace("bob", "alice")).status()).isEqualTo(403);
    assertThat(other.command("x", DEPOSIT).status()).isEqualTo(401);
    assertThat(one.post("/login", "{'user':'bob','password':'wrong'}").status()).isEqualTo(401);
    assertThat(bob.post("/logout", "").status()).isEqualTo(200);
    assertThat(bob.get("/history?user=bob").status()).isEqualTo(401);
    assertThat(bob.get("/summary?user=bob").status()).isEqualTo(401);
  }

  @Test
  @Order(7)
  void oneUserReadsManyHistoriesAtOnce() throws Exception {
    ValidatedApi root = one.loggedIn("root", PASSWORD);
    Callable<Integer> read = () -> root.get("/history?user=alice").status();
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Integer> status : threads.invokeAll(Collections.nCopies(10, read))) {
        assertThat(status.get()).isEqualTo(200);
      }
    } finally {
      threads.shutdown();
    }
  }

  @Test
  @Order(7)
  void aTiersLimitIsNamedAndHidesNoEarlierReply() throws Exception {
    String password = checkout.write("password.txt", PASSWORD).toString();
    cli.ok("login", "root", "--password-file", password);
    cli.ok("tiers", "set", "free", "--quotes-per-minute", "1");
    ValidatedApi bob = one.loggedIn("bob", PASSWORD);
    String quote = "{'command':'QUOTE','user':'bob','symbol':'QA'}";
    assertThat(bob.command("allowed", quote).status()).isEqualTo(200);

    Answer limited = bob.command("limited", quote.replace("QA", "QB"));

    assertThat(limited.status()).isEqualTo(429);
    assertThat(limited.at("/detail")).isEqualTo("RATE_LIMITED");
    assertThat(limited.retryAfterSeconds()).isBetween(2L, 60L);
    assertThat(bob.command("allowed", quote).at("/duplicate")).isEqualTo("true");
    cli.ok("tiers", "set", "free", "--quotes-per-minute", "unlimited");
  }

  @Test
  @Order(20)
  void apiKeysAreManagedByHttpAndSubcommandsAndCountAtEveryGateway() throws Exception {
    ValidatedApi bob = one.loggedIn("bob", PASSWORD);
    String create = "{'name':'bot','scope':'trade'}";
    ValidatedApi trade = new ValidatedApi(other.gateway(), bob.post("/keys", create).at("/secret"));
    String secret = cli.ok("keys", "create", "report", "--scope=read", "--as=bob").strip();
    ValidatedApi read = new ValidatedApi(other.gateway(), secret);

    assertThat(
            List.of(
                trade.command("by-key", DEPOSIT),
                read.get("/summary?user=bob"),
                read.get("/history?user=bob")))
        .extracting(Answer::status)
        .containsOnly(200);
    assertThat(
            List.of(
                read.command("by-key", DEPOSIT),
                trade.get("/summary?user=alice"),
                trade.post("/keys", create),
                trade.get("/keys"),
                trade.delete("/keys/report"),
                trade.post("/logout", ""),
                bob.get("/keys?user=root")))
        .extracting(Answer::status)
        .containsOnly(403);
    assertThat(
            List.of(
                bob.post("/keys", "{'name':'x'}"),
                bob.post("/keys?user=root", create),
                bob.delete("/keys/bot?user=")))
        .extracting(Answer::status)
        .containsOnly(400);
    String backend = cli.ok("keys", "create", "backend", "--scope=read", "--as=root").strip();
    assertThat(
            new ValidatedApi(other.gateway(), backend)
                .get("/events")
                .body()
                .findValuesAsString("user"))
        .contains("alice");
    assertThat(bob.post("/keys", create).at("/detail")).isEqualTo("KEY_EXISTS");
    assertThat(cli.ok("keys", "list", "--as=bob")).containsPattern("bot +trade.*\\Rreport +read");
    assertThat(cli.ok("keys", "list", "--json", "--as=bob").strip())
        .isEqualTo(bob.get("/keys").body().toString())
        .doesNotContain(secret);

    assertThat(bob.delete("/keys/bot").status()).isEqualTo(200);
    cli.ok("keys", "revoke", "report", "--user=bob", "--as=root");

    assertThat(
            List.of(
                trade.command("revoked", DEPOSIT), read.get("/summary?user=bob"), one.get("/keys")))
        .extracting(Answer::status)
        .containsOnly(401);
    assertThat(bob.delete("/keys/bot").status()).isEqualTo(404);
    assertThat(cli.run("keys", "revoke", "bot", "--as=bob").exitCode()).isEqualTo(1);
    assertThat(cli.ok("users", "log", "--as=root")).contains("API key report revoked");
  }
}
