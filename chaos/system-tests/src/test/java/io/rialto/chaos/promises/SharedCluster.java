package io.rialto.chaos.promises;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lends a test a running cluster from this process's pool, which holds one for each configuration.
 * The test uses user names of its own and leaves all nodes running. Afterwards all nodes must be
 * ready and have equal hashes; the cluster of a failed test is stopped, so that the next test gets
 * a new one.
 */
final class SharedCluster implements BeforeEachCallback, AfterEachCallback {

  enum Configuration {
    /** The nodes reach each other over links that can be cut. */
    LINKED(true, List.of()),
    /** The nodes take snapshots and purge their logs all the time. */
    SHORT_LOG(false, TrialCluster.SHORT_LOG);

    private final boolean linked;

    @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
    private final List<String> options;

    Configuration(boolean linked, List<String> options) {
      this.linked = linked;
      this.options = options;
    }
  }

  /** Idle nodes use CPU too: a cluster is kept for the next test only, not for a later one. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(5);

  /** A cluster that is stopped when {@code expiry} completes, unless a test cancels that first. */
  private record Idle(TrialCluster cluster, CompletableFuture<Void> expiry) {}

  private static final Map<Configuration, Idle> POOL = new EnumMap<>(Configuration.class);

  private final Configuration configuration;
  private TrialCluster cluster;

  SharedCluster(Configuration configuration) {
    this.configuration = configuration;
  }

  /** The cluster of the test that is running. */
  TrialCluster get() {
    return cluster;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    Idle idle = POOL.remove(configuration);
    if (idle != null && idle.expiry().cancel(false)) {
      cluster = idle.cluster();
    } else {
      String name = configuration.name().toLowerCase(Locale.ROOT);
      cluster = TrialCluster.start(name, configuration.linked, configuration.options);
    }
    System.out.println(context.getDisplayName() + " runs in " + cluster.processes().directory());
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
    TrialCluster used = cluster;
    cluster = null;
    if (used == null) {
      return;
    }
    boolean isReusable = false;
    try {
      if (context.getExecutionException().isEmpty()) {
        used.awaitHealthy();
        isReusable = true;
      }
    } finally {
      if (isReusable) {
        keep(used);
      } else {
        used.close();
      }
    }
  }

  /** If this process ends first, the cluster's guardian kills the nodes. */
  private void keep(TrialCluster idle) {
    CompletableFuture<Void> expiry = new CompletableFuture<>();
    expiry.thenRunAsync(() -> stop(idle));
    expiry.completeOnTimeout(null, IDLE_MAX.toMillis(), TimeUnit.MILLISECONDS);
    POOL.put(configuration, new Idle(idle, expiry));
  }

  private static void stop(TrialCluster idle) {
    try {
      idle.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
