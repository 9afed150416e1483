package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.util.JavaUtils;

/** Runs the seeds of one search side by side, and reports what they reached and found. */
final class SeedRunner {
  private static final long SECONDS = property("seconds", 1).orElse(0L);
  private static final Long SEED = property("seed", 0).orElse(null);
  private static final boolean RUNS_OTHER_SEEDS = SECONDS > 0 || SEED != null;
  private static final boolean RUNS_FIXED_SEEDS =
      !RUNS_OTHER_SEEDS || Boolean.getBoolean("rialto.raft.fixed");
  private static final long FINDINGS_MAX = property("findings", 1).orElse(1L);

  /** Most of a history is spent waiting for timers. */
  private static final long THREADS =
      property("threads", 1).orElse(2L * Runtime.getRuntime().availableProcessors());

  /** Timing decides what a seed reaches, so the fixed seeds are repeated until they have it all. */
  private static final int ROUNDS_MAX = 20;

  private static final Duration HISTORY_MAX = Duration.ofMinutes(10);
  private static final int PRINTED_EVENTS = 60;

  private final String name;
  private final boolean hasOnlyRealNodes;
  private final Search search;
  private final long startNanos = System.nanoTime();
  private final Map<RareState, Integer> reached = new EnumMap<>(RareState.class);
  private final List<AssertionError> findings = new ArrayList<>();
  private final Set<Trace> running = new HashSet<>();
  private int passed;

  /** One history. */
  interface Search {
    void run(Testbed testbed, long seed) throws IOException;
  }

  SeedRunner(String name, boolean hasOnlyRealNodes, Search search) {
    this.name = name;
    this.hasOnlyRealNodes = hasOnlyRealNodes;
    this.search = search;
  }

  /** A mistyped value must not end in a run that passes without searching. */
  private static Optional<Long> property(String suffix, long min) {
    String key = "rialto.raft." + suffix;
    String text = System.getProperty(key);
    if (text != null && (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < min)) {
      throw new IllegalArgumentException(
          key + " must be a whole number of at least " + min + ", not '" + text + "'");
    }
    return Optional.ofNullable(text).map(Long::valueOf);
  }

  /**
   * Runs the fixed seeds, which must reach the wanted states, unless a property asks for others.
   *
   * @param fixed each seed with the state for which it was chosen
   */
  void run(Map<Long, RareState> fixed, Set<RareState> wanted) throws IOException {
    Files.deleteIfExists(Testbed.HOME.resolve(name + ".txt"));
    Set<RareState> missed = RUNS_FIXED_SEEDS ? runFixed(fixed, wanted) : Set.of();
    if (RUNS_OTHER_SEEDS) {
      long first = System.currentTimeMillis();
      double end = elapsedSeconds() + SECONDS;
      runAll(
          LongStream.iterate(0, turn -> turn == 0 || elapsedSeconds() < end, turn -> turn + 1)
              .map(turn -> SEED == null ? first + turn : SEED)
              .iterator());
    }
    report();
    Testbed.awaitCleanUps();
    if (!findings.isEmpty()) {
      findings.stream().skip(1).forEach(findings.get(0)::addSuppressed);
      throw findings.get(0);
    }
    assertThat(missed).as("the rare states that the seeds %s miss", fixed).isEmpty();
  }

  /** Returns the wanted states that they have not reached. */
  private Set<RareState> runFixed(Map<Long, RareState> fixed, Set<RareState> wanted) {
    Set<RareState> missed = EnumSet.copyOf(wanted);
    for (int round = 0; round < ROUNDS_MAX && !missed.isEmpty(); round++) {
      List<Long> useful =
          fixed.keySet().stream().filter(seed -> missed.contains(fixed.get(seed))).toList();
      runAll(new TreeSet<>(useful.isEmpty() ? fixed.keySet() : useful).iterator());
      missed.removeAll(reached.keySet());
    }
    return missed;
  }

  private void runAll(Iterator<Long> seeds) {
    Runnable work =
        () ->
            Stream.generate(() -> next(seeds))
                .takeWhile(Objects::nonNull)
                .forEach(seed -> JavaUtils.runAsUnchecked(() -> runSeed(seed)));
    Stream.generate(() -> CompletableFuture.runAsync(work, task -> new Thread(task, name).start()))
        .limit(THREADS)
        .toList()
        .forEach(CompletableFuture::join);
  }

  /** Null at the end. */
  private synchronized Long next(Iterator<Long> seeds) {
    return findings.size() < FINDINGS_MAX && seeds.hasNext() ? seeds.next() : null;
  }

  private double elapsedSeconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private void runSeed(long seed) throws IOException {
    Testbed testbed = new Testbed(seed, hasOnlyRealNodes);
    synchronized (this) {
      running.add(testbed.trace);
    }
    try (testbed) {
      assertTimeoutPreemptively(HISTORY_MAX, () -> runKeepingEvidence(testbed, seed), "it hangs");
    } catch (AssertionError | RuntimeException failure) {
      failed(seed, testbed, failure);
      return;
    }
    passed(seed, testbed.trace);
    if (SEED != null) {
      save(seed + "-passed", testbed.trace.lines());
    }
  }

  private void runKeepingEvidence(Testbed testbed, long seed) {
    try {
      search.run(testbed, seed);
    } catch (IOException | RuntimeException e) {
      testbed.trace.require(false, () -> Throwables.getStackTraceAsString(e));
    }
  }

  private synchronized void passed(long seed, Trace trace) {
    running.remove(trace);
    passed++;
    trace.reached().forEach((state, count) -> reached.merge(state, count, Integer::sum));
    System.out.println(
        name
            + ": seed "
            + seed
            + " passed in "
            + trace.elapsedMillis()
            + " ms, and reached "
            + trace.reached());
  }

  private synchronized void failed(long seed, Testbed testbed, Throwable failure)
      throws IOException {
    running.remove(testbed.trace);
    if (findings.size() >= FINDINGS_MAX) {
      return;
    }
    List<String> events = testbed.trace.lines();
    String finding =
        "seed %d, after %.0f s: %s".formatted(seed, elapsedSeconds(), failure.getMessage());
    System.out.println(name + ": " + finding);
    Path file = save(Long.toString(seed), events);
    findings.add(
        new AssertionError(
            "%s%nRepeat it with -Dtest=RaftSearchTest#%s -Drialto.raft.seed=%d%nThe nodes' files are in %s. The trace is in %s, and ends:%n%s"
                .formatted(
                    finding,
                    name,
                    seed,
                    testbed.directory,
                    file,
                    String.join(
                        "\n",
                        events.subList(
                            Math.max(0, events.size() - PRINTED_EVENTS), events.size()))),
            failure));
    if (findings.size() == FINDINGS_MAX) {
      running.forEach(other -> other.require(false, () -> "another seed has failed"));
    }
  }

  private Path save(String seed, List<String> events) throws IOException {
    return Files.write(Testbed.HOME.resolve(name + "-" + seed + ".txt"), events);
  }

  private void report() throws IOException {
    Files.writeString(
        Testbed.HOME.resolve(name + ".txt"),
        String.format(
            Locale.ROOT,
            "%s: %d histories passed and %d failed in %.0f s (%.1f a minute), and reached %s%n",
            name,
            passed,
            findings.size(),
            elapsedSeconds(),
            passed * 60 / elapsedSeconds(),
            reached));
  }
}
