package io.rialto.chaos.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.chaos.ValidatedApi;
import io.rialto.client.console.ConsoleServer;
import io.rialto.client.console.ops.ConsoleOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * P6 over HTTP: under faults, an {@link HttpTrader} reaches a final and true answer from any
 * gateway. {@code -Drialto.http.seed} repeats a run's random choices, though not its timing.
 */
@Tag("P6")
@Tag("full")
class HttpOutcomesIT {
  private static final int TRADERS = 4;
  private static final int GATEWAYS = 2;
  private static final int COMMANDS_BETWEEN_FAULTS = 12;

  private enum Fault {
    RESTART_GATEWAY,
    KILL_LEADER,
    PARTITION_LEADER,
    PAUSE_LEADER,
    LOSE_QUORUM
  }

  @RegisterExtension
  final SharedCluster shared = new SharedCluster(SharedCluster.Configuration.LINKED);

  @TempDir private Path folder;

  private final long seed = Long.getLong("rialto.http.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final List<ConsoleServer> servers = new ArrayList<>();
  private final List<ValidatedApi> gateways = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();
  private final AtomicInteger commands = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> traders = new ArrayList<>();
  private volatile boolean isOver;

  @AfterEach
  void stop() {
    isOver = true;
    threads.shutdownNow();
    servers.forEach(ConsoleServer::close);
    System.out.println("seed " + seed + ": " + commands + " commands, answers " + outcomes);
  }

  @Test
  void everyCommandIsSettledWhileAGatewayAndTheLeaderFail() throws Exception {
    run(Fault.RESTART_GATEWAY, Fault.KILL_LEADER);
  }

  @Test
  @Tag("extended")
  void everyCommandIsSettledUnderEveryFault() throws Exception {
    run(Fault.values());
  }

  private void run(Fault... kinds) throws Exception {
    for (int i = 0; i < GATEWAYS; i++) {
      servers.add(startGateway());
      gateways.add(new ValidatedApi(servers.get(i).address(), ""));
    }
    for (int i = 0; i < TRADERS; i++) {
      HttpTrader trader =
          new HttpTrader("http-" + UUID.randomUUID(), random.nextLong(), gateways, outcomes);
      traders.add(threads.submit(() -> trade(trader)));
    }
    List<Fault> faults = new ArrayList<>(List.of(kinds));
    Collections.shuffle(faults, random);
    awaitProgress();
    for (Fault fault : faults) {
      inject(fault, shared.get());
      awaitProgress();
    }
    isOver = true;
    for (Future<?> trader : traders) {
      trader.get();
    }
  }

  private Void trade(HttpTrader trader) throws InterruptedException {
    while (!isOver) {
      trader.trade();
      commands.incrementAndGet();
    }
    trader.checkAccount();
    return null;
  }

  private ConsoleServer startGateway() throws IOException {
    return new ConsoleServer(
        shared.get().processes().file().clientOptions(),
        ConsoleOptions.onLoopback(0, folder.resolve("keys")));
  }

  private void inject(Fault fault, TrialCluster cluster) throws Exception {
    String leader = cluster.leader();
    switch (fault) {
      case RESTART_GATEWAY -> {
        int which = random.nextInt(GATEWAYS);
        ConsoleServer old = servers.set(which, startGateway());
        gateways.set(which, new ValidatedApi(servers.get(which).address(), ""));
        old.close();
      }
      case KILL_LEADER -> cluster.killAndRestart(leader);
      case PARTITION_LEADER -> {
        cluster.cutOff(leader);
        awaitProgress();
        cluster.heal();
      }
      case PAUSE_LEADER -> {
        cluster.processes().pause(leader);
        awaitProgress();
        cluster.processes().resume(leader);
      }
      case LOSE_QUORUM -> loseQuorum(cluster);
    }
  }

  /** For two deadlines of a gateway, so that it has to answer with retry or unknown. */
  private void loseQuorum(TrialCluster cluster) throws Exception {
    for (String node : cluster.nodes()) {
      cluster.cutOff(node);
    }
    for (ValidatedApi gateway : gateways) {
      assertThat(gateway.get("/history?user=somebody").at("/kind")).isIn("retry", "unknown");
      assertThat(gateway.get("/history?user=somebody&consistency=stale").status()).isEqualTo(200);
      assertThat(gateway.get("/history?user=somebody&upTo=1").status()).isEqualTo(200);
    }
    cluster.heal();
  }

  /** A trader that has ended early has failed. */
  private void awaitProgress() throws Exception {
    int wanted = commands.get() + COMMANDS_BETWEEN_FAULTS;
    await()
        .atMost(TrialCluster.PATIENCE)
        .until(() -> commands.get() >= wanted || traders.stream().anyMatch(Future::isDone));
    for (Future<?> trader : traders) {
      if (trader.isDone()) {
        trader.get();
      }
    }
  }
}
