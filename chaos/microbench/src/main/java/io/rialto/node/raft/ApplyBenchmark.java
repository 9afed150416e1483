package io.rialto.node.raft;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.raft.apply.EntryDecoder;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * What a command costs on the thread that applies: the machine's rules, and the store's batch. Each
 * iteration also prints the CPU time of all threads, which includes flushes and compactions.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 6, time = 5)
@Measurement(iterations = 5, time = 5)
public class ApplyBenchmark {
  /** A multiple of every entry's. */
  private static final int OPERATIONS = 4_096;

  private static final int COMMANDS_PER_SECOND = 50_000;
  private static final int COMMANDS_A_FLUSH = 100_000;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** Or "transfers", or "orders". */
  @Param("workload")
  public String commands;

  /** The client ids that transfers and orders have stored when the warm-up begins. */
  @Param("2000000")
  public long ids;

  /** Whether each further id ends the oldest one's retention. */
  @Param("false")
  public boolean expire;

  /** The storage format in which transfers and orders are applied. */
  @Param("" + Chassis.NEWEST_FORM)
  public int format;

  @Param({"1000", "100000"})
  public int users;

  @Param({"256", "1024", "4096"})
  public int operationsPerEntry;

  private Path folder;
  private StateStore store;
  private Chassis machine;
  private EntrySource entries;
  private final EntryDecoder decoder = new EntryDecoder(HostedTrading.forThisHeap());
  private final List<Entry> batch = new ArrayList<>();
  private EntryResult result;
  private long index;
  private long made;
  private long madeBefore;
  private long cpuNanosBefore;

  /** The CPU time in which entries were made. */
  private long makingNanos;

  /** A state that has gone through a few commands of each user. */
  @Setup(Level.Trial)
  public void open() throws IOException {
    folder = Files.createTempDirectory("rialto-microbench-");
    store = StateStore.open(folder.resolve("state"), StoreOptions.standard());
    machine = Trading.chassis(store.reader(), MachineLimits.standard());
    entries =
        switch (commands) {
          case "workload" -> new GeneratedEntries(users, operationsPerEntry, COMMANDS_PER_SECOND);
          case "transfers", "orders" ->
              new GeneratedCalls(
                  commands.equals("orders"), users, operationsPerEntry, ids, expire, format);
          default ->
              throw new IllegalArgumentException("commands must be workload, transfers or orders");
        };
    batch.add(decoder.decode(++index, 1, entries.first()));
    applyAndWrite();
    boolean areCalls = entries instanceof GeneratedCalls;
    while (made < (areCalls ? ids : 3L * users)) {
      next();
      for (Result each : applyAndWrite().results()) {
        if (areCalls && each.reply().outcome() != Outcome.OK) {
          throw new IllegalStateException("a command was rejected: " + each.reply().message());
        }
      }
    }
  }

  @Setup(Level.Iteration)
  public void beginIteration() {
    madeBefore = made;
    cpuNanosBefore = cpuNanos();
  }

  @TearDown(Level.Iteration)
  public void endIteration() {
    double micros = (cpuNanos() - cpuNanosBefore) / 1e3 / (made - madeBefore);
    System.out.printf(Locale.ROOT, "[all threads: %.2f us of CPU time a command] ", micros);
  }

  private long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() - makingNanos;
  }

  /** Not measured. */
  @Setup(Level.Invocation)
  public void next() {
    makingNanos -= THREADS.getCurrentThreadCpuTime();
    batch.clear();
    for (int added = 0; added < OPERATIONS; added += operationsPerEntry) {
      batch.add(decoder.decode(++index, 1, entries.next()));
    }
    makingNanos += THREADS.getCurrentThreadCpuTime();
    made += OPERATIONS;
    if (made % COMMANDS_A_FLUSH < OPERATIONS) {
      store.flush();
    }
  }

  @Benchmark
  @OperationsPerInvocation(OPERATIONS)
  public EntryResult applyAndWrite() {
    for (Entry entry : batch) {
      result = machine.apply(entry, false);
      store.write(result.changes());
    }
    return result;
  }

  @TearDown(Level.Trial)
  public void close() throws IOException {
    store.close();
    try (Stream<Path> files = Files.walk(folder)) {
      List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
      deepestFirst.forEach(ApplyBenchmark::delete);
    }
  }

  private static void delete(Path file) {
    try {
      Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
