package io.rialto.chaos.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Whoever watches knows the state, also when the node that told them dies. */
@Tag("full")
@Tag("suite-clients")
class WatchIT {

  @RegisterExtension
  final SharedCluster shared = new SharedCluster(SharedCluster.Configuration.LINKED);

  private TrialCluster cluster;

  @BeforeEach
  void borrowCluster() {
    cluster = shared.get();
  }

  /** Starts at one node, and keeps what it is told. */
  private final class Cache implements AutoCloseable {

    private final RialtoClient client;
    private final CompletableFuture<Void> watching;
    private final ConcurrentSkipListMap<String, Long> cash = new ConcurrentSkipListMap<>();
    private volatile long logIndex;
    private int beginnings;

    Cache(int firstNode) {
      List<String> endpoints = new ArrayList<>(cluster.processes().file().endpoints());
      Collections.rotate(endpoints, -firstNode);
      client =
          RialtoClient.connect(ClientOptions.of(endpoints).withDeadline(TrialCluster.PATIENCE));
      watching = CompletableFuture.runAsync(this::watch, task -> new Thread(task, "watch").start());
    }

    private void watch() {
      try {
        client.watch(WatchRequest.getDefaultInstance(), this::accept);
      } catch (IOException failure) {
        throw new AssertionError(failure);
      }
    }

    private void accept(WatchReply reply) {
      beginnings += reply.getBeginsAnew() ? 1 : 0;
      assertThat(reply.getLogIndex()).as("never back").isGreaterThanOrEqualTo(logIndex);
      for (Summary account : reply.getAccountsList()) {
        if (!account.getUser().startsWith("watched-")) {
          continue; // Left by another test on this cluster.
        }
        Long before = cash.put(account.getUser(), account.getCashCents());
        assertThat(account.getCashCents())
            .as("each change is told once")
            .isGreaterThan(before == null ? 0 : before);
      }
      logIndex = reply.getLogIndex();
    }

    @Override
    public void close() {
      client.close();
      watching.join();
      assertThat(beginnings).as("it went on where it was").isEqualTo(1);
    }
  }

  @Test
  void nothingIsMissedOrToldTwiceWhenNodesAreKilled() throws Exception {
    GrowingBalance one = new GrowingBalance(cluster, "watched-one");
    GrowingBalance two = new GrowingBalance(cluster, "watched-two");
    try (Cache first = new Cache(0);
        Cache second = new Cache(1);
        Cache third = new Cache(2)) {
      List<Cache> caches = List.of(first, second, third);
      try (one;
          two) {
        for (String node : cluster.nodes()) {
          one.awaitGrowthBy(20);
          long index = one.acknowledged().logIndex();
          await()
              .atMost(TrialCluster.PATIENCE)
              .until(() -> caches.stream().allMatch(cache -> cache.logIndex > index));
          cluster.killAndRestart(node);
        }
        two.awaitGrowthBy(20);
      }
      Map<String, Long> cash =
          Map.of(
              "watched-one", one.acknowledged().cashCents(),
              "watched-two", two.acknowledged().cashCents());
      await()
          .atMost(TrialCluster.PATIENCE)
          .until(() -> caches.stream().allMatch(cache -> cache.cash.equals(cash)));
    }
  }
}
