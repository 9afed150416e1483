package io.rialto.chaos.bench.scale;

import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.experiments.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** The gateway processes behind the balancer. One thread. */
final class Gateways {
  /** A JVM's start takes seconds of CPU time, and so minutes under a small quota. */
  private static final Duration START_WITHOUT_QUOTA = Duration.ofSeconds(15);

  private static final class Gateway {
    final String name;
    final Process process;
    final long startedNanos = System.nanoTime();
    boolean isHeld;
    boolean isDrained;
    boolean isStopping;
    long readNanos;
    long readMicros;

    Gateway(String name, Process process) {
      this.name = name;
      this.process = process;
    }

    /** The cores that it has used since the previous call. */
    double read() {
      long nanos = System.nanoTime();
      long micros =
          ProcessUse.of(process.pid()).map(ProcessUse::processorMicros).orElse(readMicros);
      double cores = (micros - readMicros) * 1e3 / (nanos - readNanos);
      readNanos = nanos;
      readMicros = micros;
      return cores;
    }
  }

  private final ScalePlan plan;
  private final Programs programs;
  private final Processes processes;
  private final CpuQuotas quotas;
  private final CpuAffinity affinity;
  private final Path folder;
  private final Balancer balancer;
  private final NavigableMap<Integer, Gateway> bySlot = new TreeMap<>();
  private int started;
  private boolean isHolding;

  /**
   * @param folder the cluster's
   */
  Gateways(
      ScalePlan plan,
      Programs programs,
      Processes processes,
      CpuQuotas quotas,
      CpuAffinity affinity,
      Path folder)
      throws IOException {
    this.plan = plan;
    this.programs = programs;
    this.processes = processes;
    this.quotas = quotas;
    this.affinity = affinity;
    this.folder = folder;
    this.balancer = new Balancer(plan.gatewaysMax(), processes);
  }

  /** Returns its URL. */
  String startBalancer(String haproxy) throws IOException {
    return balancer.start(haproxy, programs.installation().file("scale/haproxy.cfg"), folder);
  }

  /** The others keep running, but get no requests and are not counted. */
  void routeTo(IntPredicate slots) throws IOException {
    // In this order, so that some gateway takes requests at all times.
    setDrained(slots, false);
    setDrained(slots.negate(), true);
  }

  private void setDrained(IntPredicate slots, boolean isDrained) throws IOException {
    for (Map.Entry<Integer, Gateway> slot : bySlot.entrySet()) {
      if (slots.test(slot.getKey())) {
        balancer.setDrained(slot.getKey(), isDrained);
        slot.getValue().isDrained = isDrained;
      }
    }
  }

  private List<Gateway> serving() {
    return bySlot.values().stream()
        .filter(gateway -> !gateway.isStopping && !gateway.isDrained)
        .toList();
  }

  int count() {
    return serving().size();
  }

  /** Whether each is under its quota, and none is stopping. */
  boolean areSettled() {
    return bySlot.values().stream().allMatch(gateway -> gateway.isHeld && !gateway.isStopping);
  }

  /** Starts gateways in the free slots, or sends the newest SIGTERM. */
  void scaleTo(int count) throws IOException {
    for (int slot = 0; slot < plan.gatewaysMax() && count() < count; slot++) {
      if (!bySlot.containsKey(slot)) {
        start(slot);
      }
    }
    for (Gateway gateway : bySlot.descendingMap().values()) {
      if (count() > count && !gateway.isStopping) {
        gateway.isStopping = true;
        gateway.process.destroy();
      }
    }
  }

  private void start(int slot) throws IOException {
    List<String> command = programs.console();
    // Under the quota, C2 would compile for longer than the benchmark runs.
    command.add(1, "-XX:TieredStopAtLevel=1");
    command.addAll(List.of("--cluster", folder.toString(), "--drain-seconds", "5"));
    command.addAll(List.of("--port", Integer.toString(balancer.port(slot))));
    command.addAll(List.of("--health", Programs.loopback(balancer.healthPort(slot))));
    command.addAll(List.of("--machine-keys", folder.resolve("machine-keys-" + slot).toString()));
    String name = "gateway-" + ++started;
    bySlot.put(slot, new Gateway(name, processes.start(name, command)));
  }

  /** Puts those that have started under their quota; throws if a program has ended by itself. */
  void look() throws IOException, InterruptedException {
    balancer.requireRunning();
    bySlot.values().removeIf(gateway -> gateway.isStopping && !gateway.process.isAlive());
    for (Map.Entry<Integer, Gateway> slot : bySlot.entrySet()) {
      Gateway gateway = slot.getValue();
      if (!gateway.isStopping) {
        processes.requireRunning(gateway.name);
      }
      if (isHolding
          && !gateway.isHeld
          && !gateway.isStopping
          && System.nanoTime() - gateway.startedNanos > START_WITHOUT_QUOTA.toNanos()) {
        affinity.pinGateway(gateway.process.toHandle());
        quotas.hold(slot.getKey(), gateway.process.pid());
        gateway.isHeld = true;
        gateway.read();
      }
    }
  }

  /** Quotas and CPU affinity apply from now on; {@link #look} moves the gateways to their cores. */
  void holdToQuotas() throws IOException, InterruptedException {
    for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
      affinity.pinOther(process);
    }
    isHolding = true;
  }

  /** The mean share of their quota that they have used since the previous call. */
  double utilization() {
    return serving().stream().mapToDouble(Gateway::read).average().orElse(0) / plan.quotaCores();
  }
}
