package io.rialto.chaos.bench.scale;

import io.rialto.chaos.bench.BenchException;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** CPU quotas for processes, by Linux's control groups of version 1 or 2. One thread. */
final class CpuQuotas implements AutoCloseable {
  private static final Path MOUNT = Path.of("/sys/fs/cgroup");
  private static final long PERIOD_MICROS = 100_000;

  private final List<Path> groups = new ArrayList<>();

  /** Makes the groups, so that a lack of rights shows before anything is started. */
  CpuQuotas(ScalePlan plan) throws IOException {
    Path parent =
        plan.cgroup()
            .orElse(
                Files.exists(MOUNT.resolve("cgroup.controllers")) ? MOUNT : MOUNT.resolve("cpu"));
    try {
      make(parent, plan);
    } catch (IOException refused) {
      close();
      throw new BenchException(
          "CPU quotas need Linux and the right to make control groups in "
              + parent
              + ", whose own quota must not be below --quota"
              + ": run as root, or name a delegated one with --cgroup ("
              + Reason.of(refused)
              + ")");
    }
  }

  private void make(Path parent, ScalePlan plan) throws IOException {
    boolean isVersion2 = Files.exists(parent.resolve("cgroup.controllers"));
    if (isVersion2) {
      write(parent.resolve("cgroup.subtree_control"), "+cpu");
    }
    long micros = Math.round(plan.quotaCores() * PERIOD_MICROS);
    for (int slot = 0; slot < plan.gatewaysMax(); slot++) {
      Path group = parent.resolve("rialto-" + ProcessHandle.current().pid() + "-" + slot);
      groups.add(Files.createDirectory(group));
      // For a signal: this comes after the shutdown hooks, which end the processes.
      group.toFile().deleteOnExit();
      write(group.resolve(isVersion2 ? "cpu.max" : "cpu.cfs_quota_us"), Long.toString(micros));
    }
  }

  /** Only to a file that the kernel has made: an ordinary folder limits nothing. */
  private static void write(Path file, String text) throws IOException {
    Files.writeString(file, text, StandardOpenOption.WRITE);
  }

  void hold(int slot, long processId) throws IOException {
    write(groups.get(slot).resolve("cgroup.procs"), Long.toString(processId));
  }

  /** Their processes must have ended. */
  @Override
  public void close() throws IOException {
    for (Path group : groups) {
      Files.deleteIfExists(group);
    }
  }
}
