package io.rialto.node.raft.safety;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.function.CheckedRunnable;

/** What the nodes of one run share. */
final class Testbed implements AutoCloseable {
  static final Path HOME = Path.of("target", "raft-search");

  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(new ThreadFactoryBuilder().setDaemon(true).build());

  private static final Queue<CompletableFuture<?>> CLEAN_UPS = new ConcurrentLinkedQueue<>();
  private static final long CLEAN_UP_SECONDS_MAX = 10;

  final Trace trace = new Trace();
  final Invariants invariants;
  final Network network;
  final Path directory;
  final List<Host> hosts = new CopyOnWriteArrayList<>();
  final List<TestNode> nodes = new CopyOnWriteArrayList<>();
  private final List<CompletableFuture<?>> tasks = new CopyOnWriteArrayList<>();

  /** With scripted peers there are no disks to count a quorum on. */
  Testbed(long seed, boolean hasOnlyRealNodes) throws IOException {
    ExitUtils.disableSystemExit();
    directory = Files.createTempDirectory(Files.createDirectories(HOME), "run").toRealPath();
    invariants = new Invariants(trace, hasOnlyRealNodes);
    network = new Network(trace, invariants, new Random(seed), THREADS);
  }

  static <T> T any(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** For a call that waits for the server's lock, which a stalled disk can hold. */
  static <T> CompletableFuture<T> async(Supplier<CompletableFuture<T>> call) {
    return CompletableFuture.supplyAsync(call, THREADS).thenCompose(result -> result);
  }

  /**
   * The files stay until the task has ended. Netty takes seconds to stop, which no run waits for.
   */
  CompletableFuture<?> inBackground(CheckedRunnable<IOException> task) {
    CompletableFuture<?> done =
        CompletableFuture.runAsync(() -> JavaUtils.runAsUnchecked(task), THREADS);
    tasks.add(done);
    return done;
  }

  @Override
  public void close() {
    hosts.forEach(Host::stop);
    CLEAN_UPS.add(
        CompletableFuture.runAsync(() -> JavaUtils.runAsUnchecked(this::cleanUp), THREADS));
    trace.check();
  }

  /** Gives the closed runs some time to delete their files before the JVM ends. */
  static void awaitCleanUps() {
    CompletableFuture.allOf(CLEAN_UPS.toArray(CompletableFuture[]::new))
        .exceptionally(leftOver -> null)
        .completeOnTimeout(null, CLEAN_UP_SECONDS_MAX, TimeUnit.SECONDS)
        .join();
  }

  /** A task may begin another. The files of a run that broke a rule are kept. */
  private void cleanUp() throws IOException {
    while (!tasks.isEmpty()) {
      tasks.remove(0).handle((result, crashed) -> result).join();
    }
    hosts.forEach(host -> host.disk.close());
    if (!trace.hasViolation()) {
      Directories.deleteFully(directory);
    }
  }
}
