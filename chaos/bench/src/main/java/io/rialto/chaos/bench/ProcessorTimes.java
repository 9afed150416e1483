package io.rialto.chaos.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CPU time of a process and its threads, from Linux's {@code /proc}; zero on other systems.
 *
 * @param process includes the threads that have ended
 * @param threads the live ones, by thread id
 */
record ProcessorTimes(Stat process, Map<Long, Stat> threads) {

  static final String ENDED_THREADS = "(ended threads)";
  static final ProcessorTimes NONE = new ProcessorTimes(Stat.NONE, Map.of());

  /** One {@code stat} file. Linux truncates the name to 15 characters. */
  record Stat(String name, long userMicros, long systemMicros) {
    static final Stat NONE = new Stat("", 0, 0);

    /** A hundredth of a second, on every Linux that Java runs on. */
    private static final long MICROS_PER_TICK = 10_000;

    /** Counted from the field after the name. */
    private static final int USER_TICKS = 11;

    private static final int SYSTEM_TICKS = 12;

    static Stat parse(String line) {
      int nameEnd = line.lastIndexOf(')');
      String[] fields = line.substring(nameEnd + 2).split(" ", -1);
      return new Stat(
          line.substring(line.indexOf('(') + 1, nameEnd),
          Long.parseLong(fields[USER_TICKS]) * MICROS_PER_TICK,
          Long.parseLong(fields[SYSTEM_TICKS]) * MICROS_PER_TICK);
    }

    long micros() {
      return userMicros + systemMicros;
    }

    Stat since(Stat earlier) {
      return new Stat(name, userMicros - earlier.userMicros, systemMicros - earlier.systemMicros);
    }
  }

  static ProcessorTimes of(long processId) {
    Path folder = Path.of("/proc", Long.toString(processId));
    Map<Long, Stat> threads = new HashMap<>();
    try (Stream<Path> tasks = Files.list(folder.resolve("task"))) {
      for (Path task : tasks.toList()) {
        read(task).ifPresent(stat -> threads.put(Long.valueOf(task.toFile().getName()), stat));
      }
    } catch (IOException | UncheckedIOException ended) {
      return NONE;
    }
    return read(folder).map(process -> new ProcessorTimes(process, threads)).orElse(NONE);
  }

  private static Optional<Stat> read(Path folder) {
    try {
      return Optional.of(Stat.parse(Files.readString(folder.resolve("stat"))));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }

  ProcessorTimes since(ProcessorTimes earlier) {
    Map<Long, Stat> used = new HashMap<>();
    threads.forEach(
        (id, stat) -> used.put(id, stat.since(earlier.threads.getOrDefault(id, Stat.NONE))));
    return new ProcessorTimes(process.since(earlier.process), used);
  }

  /** In µs, with the threads of one pool added up. */
  Map<String, Long> microsByThread(ThreadNames names) {
    Map<String, Long> micros = new HashMap<>();
    threads.forEach((id, stat) -> micros.merge(names.of(id, stat.name), stat.micros(), Long::sum));
    long live = threads.values().stream().mapToLong(Stat::micros).sum();
    micros.put(ENDED_THREADS, Math.max(0, process.micros() - live));
    return micros;
  }
}
