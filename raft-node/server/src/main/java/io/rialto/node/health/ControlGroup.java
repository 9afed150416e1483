package io.rialto.node.health;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The limits under which the kernel runs this process, in control groups of either version. A group
 * is bound by those above it too: the tightest limit counts, and the use of the group that has it.
 */
final class ControlGroup {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MICROS_PER_MILLI = 1_000;

  private final boolean isSecondVersion;
  private final List<Path> processorGroups;
  private final List<Path> memoryGroups;

  private ControlGroup(
      boolean isSecondVersion, List<Path> processorGroups, List<Path> memoryGroups) {
    this.isSecondVersion = isSecondVersion;
    this.processorGroups = processorGroups;
    this.memoryGroups = memoryGroups;
  }

  /** Of this process, below a root directory that is {@code /} but in tests. */
  static ControlGroup of(Path root) {
    Path groups = root.resolve("sys/fs/cgroup");
    boolean isSecondVersion = Files.exists(groups.resolve("cgroup.controllers"));
    return isSecondVersion
        ? new ControlGroup(true, upwards(root, groups, ""), upwards(root, groups, ""))
        : new ControlGroup(
            false,
            upwards(root, groups.resolve("cpu"), "cpu"),
            upwards(root, groups.resolve("memory"), "memory"));
  }

  /**
   * The process's group and all above it, as far as they are to be seen: a container sees its own
   * as the topmost, under whichever name.
   */
  private static List<Path> upwards(Path root, Path top, String controller) {
    List<Path> groups = new ArrayList<>();
    groups.add(top);
    for (String line : TextFile.lines(root.resolve("proc/self/cgroup"))) {
      String[] parts = line.split(":", 3);
      boolean isPath = parts.length == 3 && parts[2].indexOf('\0') < 0;
      if (isPath && List.of(parts[1].split(",", -1)).contains(controller)) {
        for (Path name : Path.of("/").relativize(Path.of("/").resolve(parts[2]).normalize())) {
          groups.add(groups.get(groups.size() - 1).resolve(name.toString()));
        }
      }
    }
    return groups;
  }

  /** How many processors it may use, in parts of one too; empty without a limit. */
  Optional<Double> processors() {
    return processorGroups.stream()
        .map(this::processors)
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder());
  }

  private Optional<Double> processors(Path group) {
    if (isSecondVersion) {
      return TextFile.lines(group.resolve("cpu.max")).stream()
          .findFirst()
          .map(line -> Numbers.wholes(line.split(" "), 0))
          .filter(quota -> quota.length == 2)
          .flatMap(quota -> share(quota[0], quota[1]));
    }
    long quota = TextFile.number(group.resolve("cpu.cfs_quota_us")).orElse(0L);
    long period = TextFile.number(group.resolve("cpu.cfs_period_us")).orElse(0L);
    return share(quota, period);
  }

  private static Optional<Double> share(long quota, long period) {
    return quota > 0 && period > 0 ? Optional.of((double) quota / period) : Optional.empty();
  }

  /** Processor time that the group with the tightest limit has used. */
  Optional<Long> processorMillis() {
    return processorGroups.stream()
        .filter(group -> processors(group).isPresent())
        .min(Comparator.comparing(group -> processors(group).orElseThrow()))
        .flatMap(this::processorMillis);
  }

  private Optional<Long> processorMillis(Path group) {
    return isSecondVersion
        ? figure(group.resolve("cpu.stat"), "usage_usec").map(used -> used / MICROS_PER_MILLI)
        : TextFile.number(accounts(group)).map(used -> used / NANOS_PER_MILLI);
  }

  /** The first version keeps what was used beside what is allowed. */
  private Path accounts(Path group) {
    Path top = processorGroups.get(0);
    return top.resolveSibling("cpuacct").resolve(top.relativize(group)).resolve("cpuacct.usage");
  }

  /** Empty without a limit. */
  Optional<Long> memoryBytes() {
    return memoryGroups.stream()
        .map(this::memoryBytes)
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder());
  }

  private Optional<Long> memoryBytes(Path group) {
    return TextFile.number(group.resolve(isSecondVersion ? "memory.max" : "memory.limit_in_bytes"));
  }

  /** Memory that the group with the tightest limit uses, but for files that can be read again. */
  Optional<Long> memoryUsedBytes() {
    return memoryGroups.stream()
        .filter(group -> memoryBytes(group).isPresent())
        .min(Comparator.comparing(group -> memoryBytes(group).orElseThrow()))
        .flatMap(this::memoryUsedBytes);
  }

  private Optional<Long> memoryUsedBytes(Path group) {
    String used = isSecondVersion ? "memory.current" : "memory.usage_in_bytes";
    String files = isSecondVersion ? "inactive_file" : "total_inactive_file";
    long givenBack = figure(group.resolve("memory.stat"), files).orElse(0L);
    return TextFile.number(group.resolve(used)).map(bytes -> Math.max(0, bytes - givenBack));
  }

  /** Of a file whose lines are a name and a number. */
  private static Optional<Long> figure(Path file, String name) {
    return TextFile.lines(file).stream()
        .filter(line -> line.startsWith(name + " "))
        .findFirst()
        .flatMap(line -> Numbers.whole(line.substring(name.length())));
  }
}
