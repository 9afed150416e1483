package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.chaos.LinkedCheckout.Ended;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients without any code of ours: grpcurl, and a Node.js program with generated stubs. */
@Tag("full")
@Tag("suite-clients")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class GrpcClientsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Path EXAMPLE = BuiltPrograms.root().resolve("examples/grpc-node");
  private static final Path MANUAL = BuiltPrograms.root().resolve("docs/reference/grpc.md");
  private static final String TRADING = "rialto.calls.v1.TradingCalls/";

  /** grpcurl's exit codes without a connection, for DEADLINE_EXCEEDED, and for UNAVAILABLE. */
  private static final Set<Integer> REPEATED = Set.of(1, 68, 78);

  private final AtomicInteger turn = new AtomicInteger();
  private final List<Process> started = new ArrayList<>();
  private LinkedCheckout checkout;
  private List<String> nodes;

  @BeforeEach
  void findTheClients() throws Exception {
    assumeTrue(Files.exists(EXAMPLE.resolve("node_modules")), "needs npm install in " + EXAMPLE);
    checkout = LinkedCheckout.make();
    assumeTrue(
        checkout.run("/usr/bin/env", "grpcurl", "-version").exitCode() == 0, "needs grpcurl");
  }

  @AfterEach
  void stop() throws Exception {
    started.forEach(Process::destroyForcibly);
    if (nodes != null) {
      checkout.ok("rialto", "cluster", "down");
    }
  }

  @Test
  void bothPlaceEachOrderOnceThroughALeaderKill() throws Exception {
    up("--delay-scale=0");
    assertTheManualsCommandsPrintWhatItShows();
    String funds = "{'client_id':'funds','type':'deposit','amount_cents':10000000000}";
    assertThat(grpcurl("bob", "", funds, TRADING + "MakeTransfer").exitCode()).isZero();
    Process program = node("orders.ts", "ada", "100000");
    AtomicInteger placed = new AtomicInteger();
    AtomicBoolean goesOn = new AtomicBoolean(true);
    FutureTask<Void> loop = new FutureTask<>(() -> placeOrders(placed, goesOn), null);
    Thread.ofPlatform().daemon().start(loop);
    try {
      awaitMore(() -> printed("orders.ts", "order_filled").size(), program::isAlive);
      awaitMore(placed::get, () -> !loop.isDone());
      checkout.ok("rialto", "cluster", "kill", "leader");
      awaitMore(() -> printed("orders.ts", "order_filled").size(), program::isAlive);
      awaitMore(placed::get, () -> !loop.isDone());
    } finally {
      goesOn.set(false);
    }
    loop.get();
    program.destroy();
    assertThat(program.waitFor()).as(checkout.read("orders.ts")).isZero();

    List<String> ids = printed("orders.ts", "placed");
    assertThat(ids)
        .isEqualTo(IntStream.rangeClosed(1, ids.size()).mapToObj(n -> "buy-" + n).toList());
    assertThat(printed("orders.ts", "order_filled")).isEqualTo(ids);
    assertThat(node("orders.ts", "ada", "3").waitFor()).as("a second run").isZero();
    assertThat(sharesOf("ada")).isEqualTo(ids.size());
    assertThat(sharesOf("bob")).isEqualTo(placed.get());
  }

  @Test
  void bothCallTheLockService() throws Exception {
    checkout.ok(
        "/usr/bin/env",
        "npm",
        "run",
        "build",
        "--no-update-notifier",
        "--prefix",
        EXAMPLE.toString());
    up("--machine=locks", "--nodes=1");
    String claim = "{'lock':'door','owner':'bob'}";
    String lease = claim.replace("}", ",'lease_millis':600000}");

    assertThat(grpcurl("bob", "k1", lease, "locks.Locks/Acquire").words())
        .contains("\"held\": true");
    Process program = node("locks.ts", "ada", "door");
    await()
        .atMost(PATIENCE)
        .until(() -> !program.isAlive() || !printed("locks.ts", "waiting").isEmpty());
    assertThat(grpcurl("bob", "k2", claim, "locks.Locks/Release").exitCode()).isZero();

    assertThat(program.waitFor()).as(checkout.read("locks.ts")).isZero();
    assertThat(checkout.read("locks.ts"))
        .containsSubsequence("waiting for door", "holding door with token 2", "released door");
    assertThat(grpcurl("bob", "k2", claim, "locks.Locks/Release").exitCode())
        .as("a repeat")
        .isZero();
    assertThat(grpcurl("bob", "k3", claim, "locks.Locks/Release").words())
        .contains("FailedPrecondition", "\"reason\": \"NO_CLAIM\"");
  }

  private void up(String... options) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("cluster", "up", "--no-console", "--data=.rialto/grpc"));
    command.addAll(List.of(options));
    checkout.ok("rialto", command.toArray(String[]::new));
    nodes = ClusterFile.load(checkout.path("grpc")).clientOptions().endpoints();
  }

  /** Ids, times and prices differ from run to run, so the lines with digits are left out. */
  private void assertTheManualsCommandsPrintWhatItShows() throws Exception {
    String page = Files.readString(MANUAL);
    String commands = String.join("", blocks(page, "sh")).replace("127.0.0.1:7002", nodes.get(0));
    String printed = checkout.run("/bin/sh", "-c", commands).words();

    assertThat(printed.lines().map(String::strip))
        .containsAll(
            String.join("", blocks(page, "text"))
                .lines()
                .map(String::strip)
                .filter(line -> !line.matches(".*[0-9…].*"))
                .toList());
    assertThat(blocks(page, "json"))
        .containsExactly(Files.readString(EXAMPLE.resolve("service-config.json")));
  }

  private static List<String> blocks(String page, String language) {
    return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
        .matcher(page)
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private void placeOrders(AtomicInteger placed, AtomicBoolean goesOn) {
    String terms = "'side':'buy','type':'market','symbol':'ABC','shares':1";
    while (goesOn.get()) {
      String order = "{'client_id':'buy-" + placed.get() + "'," + terms + "}";
      assertThat(grpcurl("bob", "", order, TRADING + "PlaceOrder").words()).contains("\"filled\"");
      placed.incrementAndGet();
    }
  }

  private long sharesOf(String user) {
    String portfolio = grpcurl(user, "", "{}", TRADING + "GetPortfolio").words();
    return Long.parseLong(Json.MAPPER.readTree(portfolio).at("/positions/0/shares").asString());
  }

  /** Asks the nodes in turn until the call is done or rejected. The key may be empty. */
  private Ended grpcurl(String user, String key, String json, String method) {
    List<String> options = new ArrayList<>(List.of("grpcurl", "-plaintext", "-max-time", "10"));
    options.addAll(List.of("-H", "rialto-user: " + user, "-d", json.replace('\'', '"')));
    if (!key.isEmpty()) {
      options.addAll(List.of("-H", "idempotency-key: " + key));
    }
    return await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .until(
            () -> {
              List<String> command = new ArrayList<>(options);
              command.addAll(List.of(nodes.get(turn.getAndIncrement() % nodes.size()), method));
              return checkout.run("/usr/bin/env", command.toArray(String[]::new));
            },
            ended -> !REPEATED.contains(ended.exitCode()));
  }

  /** Its output goes to a file with the program's name. */
  private Process node(String program, String user, String argument) throws Exception {
    Process process =
        new ProcessBuilder(
                "node",
                EXAMPLE.resolve(program).toString(),
                String.join(",", nodes),
                user,
                argument)
            .redirectErrorStream(true)
            .redirectOutput(checkout.path(program).toFile())
            .start();
    started.add(process);
    return process;
  }

  /** The second word of each line that begins with this one. */
  private List<String> printed(String program, String word) throws Exception {
    return checkout
        .read(program)
        .lines()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.split(" ", -1)[1])
        .toList();
  }

  private static void awaitMore(Callable<Integer> count, Callable<Boolean> isRunning)
      throws Exception {
    int wanted = count.call() + 5;
    await().atMost(PATIENCE).until(() -> !isRunning.call() || count.call() >= wanted);
  }
}
