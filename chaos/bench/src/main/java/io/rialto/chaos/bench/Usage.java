package io.rialto.chaos.bench;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The log entries and CPU time that a cluster and this load generator have used.
 *
 * @param parts the part that each process plays, by process id
 * @param times by process id
 */
record Usage(long entries, Map<Long, String> parts, Map<Long, ProcessorTimes> times) {

  static final Usage NONE = new Usage(0, Map.of(), Map.of());

  /** Reads the totals so far. */
  interface Meter {
    Usage read() throws IOException, InterruptedException;
  }

  static Usage of(MeasuredSystem system) throws IOException, InterruptedException {
    MeasuredSystem.Status status = system.status();
    Map<Long, String> parts = new HashMap<>(status.parts());
    parts.put(ProcessHandle.current().pid(), MeasuredSystem.CLIENT);
    Map<Long, ProcessorTimes> times = new HashMap<>();
    parts.keySet().forEach(id -> times.put(id, ProcessorTimes.of(id)));
    return new Usage(status.logIndex(), parts, times);
  }

  Usage since(Usage earlier) {
    Map<Long, ProcessorTimes> used = new HashMap<>();
    times.forEach(
        (id, now) -> used.put(id, now.since(earlier.times.getOrDefault(id, ProcessorTimes.NONE))));
    return new Usage(entries - earlier.entries, parts, used);
  }

  /** The process ids of the leader and the followers. */
  List<Long> nodes() {
    List<String> roles = List.of(MeasuredSystem.LEADER, MeasuredSystem.FOLLOWERS);
    return parts.keySet().stream().filter(id -> roles.contains(parts.get(id))).sorted().toList();
  }

  long total(ToLongFunction<ProcessorTimes.Stat> micros) {
    return times.values().stream().map(ProcessorTimes::process).mapToLong(micros).sum();
  }

  Map<String, Long> byPart(ToLongFunction<ProcessorTimes.Stat> micros) {
    Map<String, Long> sums = new TreeMap<>();
    times.forEach(
        (id, used) -> sums.merge(parts.get(id), micros.applyAsLong(used.process()), Long::sum));
    return sums;
  }

  /** In µs, by part and thread name. */
  Map<String, Map<String, Long>> byThread(ThreadNames names) {
    Map<String, Map<String, Long>> sums = new TreeMap<>();
    times.forEach(
        (id, used) -> {
          Map<String, Long> part = sums.computeIfAbsent(parts.get(id), name -> new TreeMap<>());
          used.microsByThread(names).forEach((name, micros) -> part.merge(name, micros, Long::sum));
        });
    return sums;
  }
}
