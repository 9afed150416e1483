package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.function.CheckedConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the seeded searches: a fixed set of seeds, or with {@code -Drialto.raft.seconds=N} new ones
 * for that long at each cluster size. {@code -Drialto.raft.seed} sets the first seed.
 */
@Tag("P1")
@Timeout(value = 7, unit = TimeUnit.DAYS)
@Tag("full")
class RaftSearchTest {
  private static final long SECONDS = Long.getLong("rialto.raft.seconds", 0);
  private static final long FIRST_SEED =
      Long.getLong("rialto.raft.seed", SECONDS == 0 ? 1 : System.currentTimeMillis());
  private static final int PRINTED_EVENTS = 60;

  /** Timing decides what a seed reaches, so a search goes on until it has what it wants. */
  private static final int EXTRA_SEEDS_MAX = 30;

  private final Map<RareState, Integer> reached = new EnumMap<>(RareState.class);

  @Test
  void oneNode() throws IOException {
    search(
        "oneNode",
        4,
        Set.of(
            RareState.TRUNCATION,
            RareState.DUPLICATE_OF_UNSYNCED_ENTRY,
            RareState.SNAPSHOT_INSTALLED),
        seed -> {
          try (ScriptedPeers peers = new ScriptedPeers(FollowerSearch.electionTimeout(seed))) {
            run("oneNode", seed, peers.trace, new FollowerSearch(peers, seed)::run);
          }
        });
  }

  @Test
  void threeNodes() throws IOException {
    searchCluster("threeNodes", 3);
  }

  @Test
  void fiveNodes() throws IOException {
    searchCluster("fiveNodes", 5);
  }

  private void searchCluster(String name, int size) throws IOException {
    search(
        name,
        1,
        Set.of(),
        seed -> {
          try (TestCluster cluster = new TestCluster(size, seed)) {
            run(name, seed, cluster.trace, new ClusterSearch(cluster, seed)::run);
          }
        });
  }

  private void search(
      String name, int seedsMin, Set<RareState> wanted, CheckedConsumer<Long, IOException> run)
      throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    long seed = FIRST_SEED;
    while (seed < FIRST_SEED + seedsMin || System.nanoTime() - deadline < 0) {
      run.accept(seed++);
    }
    for (int extra = 0; !reached.keySet().containsAll(wanted); extra++) {
      assertThat(extra)
          .as("seeds to reach %s, beyond %s", wanted, reached)
          .isLessThan(EXTRA_SEEDS_MAX);
      run.accept(seed++);
    }
    Files.writeString(
        report(name),
        name
            + ": "
            + (seed - FIRST_SEED)
            + " seeds from "
            + FIRST_SEED
            + " passed and reached "
            + reached
            + "\n");
  }

  private void run(String name, long seed, Trace trace, Runnable search) throws IOException {
    try {
      search.run();
      trace.reached().forEach((state, count) -> reached.merge(state, count, Integer::sum));
    } catch (AssertionError | RuntimeException failure) {
      List<String> events = trace.lines();
      Path file = Files.write(report(name + "-" + seed), events);
      throw new AssertionError(
          "seed "
              + seed
              + ": "
              + failure.getMessage()
              + "\nRepeat it with -Dtest=RaftSearchTest#"
              + name
              + " -Drialto.raft.seed="
              + seed
              + "\nThe trace is in "
              + file
              + ", and ends:\n"
              + String.join(
                  "\n", events.subList(Math.max(0, events.size() - PRINTED_EVENTS), events.size())),
          failure);
    }
  }

  private static Path report(String name) {
    return Testbed.HOME.resolve(name + ".txt");
  }
}
