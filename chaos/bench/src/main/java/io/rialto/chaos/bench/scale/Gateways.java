package io.rialto.chaos.bench.scale;

import io.rialto.admin.cluster.Ports;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.experiments.ProcessUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * HAProxy and the gateways behind it. HAProxy knows every slot from the start, and finds out by its
 * health checks which are filled. One thread.
 */
final class Gateways {
  /** A JVM's start takes seconds of CPU time, and so minutes under a small quota. */
  private static final Duration START_WITHOUT_QUOTA = Duration.ofSeconds(15);

  private static final String BALANCER = "haproxy";

  private static final class Gateway {
    final String name;
    final Process process;
    final long startedNanos = System.nanoTime();
    boolean isHeld;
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
  private final Path folder;

  /** For each slot the gateway's port and its health port; in the end HAProxy's. */
  private final List<Integer> ports;

  private final NavigableMap<Integer, Gateway> bySlot = new TreeMap<>();
  private int started;
  private boolean isHolding;

  /**
   * @param folder the cluster's
   */
  Gateways(ScalePlan plan, Programs programs, Processes processes, CpuQuotas quotas, Path folder)
      throws IOException {
    this.plan = plan;
    this.programs = programs;
    this.processes = processes;
    this.quotas = quotas;
    this.folder = folder;
    this.ports = Ports.free(2 * plan.gatewaysMax() + 1);
  }

  /** Returns its URL. */
  String startBalancer(String haproxy) throws IOException {
    String address = Programs.loopback(ports.get(ports.size() - 1));
    String servers =
        IntStream.range(0, plan.gatewaysMax())
            .mapToObj(
                slot ->
                    "server g"
                        + slot
                        + " "
                        + Programs.loopback(ports.get(2 * slot))
                        + " port "
                        + ports.get(2 * slot + 1))
            .collect(Collectors.joining("\n  "));
    String configuration =
        Files.readString(programs.installation().file("scale/haproxy.cfg"))
            .replaceFirst("(?s)resolvers docker\n.*?\n\n", "")
            .replaceFirst("bind .*", "bind " + address)
            .replaceFirst("server-template .*", servers);
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), configuration);
    processes.start(BALANCER, List.of(haproxy, "-db", "-f", file.toString()));
    return "http://" + address;
  }

  private List<Gateway> serving() {
    return bySlot.values().stream().filter(gateway -> !gateway.isStopping).toList();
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
    command.addAll(List.of("--cluster", folder.toString(), "--drain-seconds", "5"));
    command.addAll(List.of("--port", ports.get(2 * slot).toString()));
    command.addAll(List.of("--health", Programs.loopback(ports.get(2 * slot + 1))));
    command.addAll(List.of("--machine-keys", folder.resolve("machine-keys-" + slot).toString()));
    String name = "gateway-" + ++started;
    bySlot.put(slot, new Gateway(name, processes.start(name, command)));
  }

  /** Puts those that have started under their quota; throws if a program has ended by itself. */
  void look() throws IOException {
    processes.requireRunning(BALANCER);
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
        quotas.hold(slot.getKey(), gateway.process.pid());
        gateway.isHeld = true;
        gateway.read();
      }
    }
  }

  /** Quotas apply from now on. */
  void holdToQuotas() {
    isHolding = true;
  }

  /** The mean share of their quota that they have used since the previous call. */
  double utilization() {
    return serving().stream().mapToDouble(Gateway::read).average().orElse(0) / plan.quotaCores();
  }
}
