package io.rialto.chaos.cluster;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ClusterLimits;
import io.rialto.admin.cluster.Folders;
import io.rialto.admin.cluster.Guardian;
import io.rialto.admin.cluster.Launch;
import io.rialto.admin.cluster.LogTail;
import io.rialto.admin.cluster.Ports;
import io.rialto.admin.cluster.ProcessMark;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.cluster.etcd.MaintenanceGrpc;
import io.rialto.chaos.cluster.etcd.StatusRequest;
import io.rialto.chaos.cluster.etcd.StatusResponse;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An etcd cluster on loopback to compare with: the {@code etcd} on the PATH, version 3.4 or newer,
 * tuned for sustained writes with fsync left on. Its processes end with the one that starts them.
 */
public final class EtcdCluster implements AutoCloseable {

  private static final List<String> TUNING =
      List.of(
          // Sustained writes would otherwise fill the backend.
          "--auto-compaction-mode=periodic",
          "--auto-compaction-retention=1m",
          "--quota-backend-bytes=" + (8L << 30),
          // The WAL makes a put durable, and each backend commit stalls the apply loop.
          "--backend-batch-interval=1s",
          // Saturated cores must not cause an election.
          "--election-timeout=3000");

  /** The default from 3.5 on, where the flag has another name. */
  private static final String FREELIST = "--experimental-backend-bbolt-freelist-type";

  /** The node that leads, and its committed log index. */
  public record Leader(String endpoint, long processId, long logIndex, String version) {}

  private final Path directory;
  private final Guardian guardian;
  private final List<Process> processes = new ArrayList<>();
  private final List<String> clientEndpoints;
  private final List<String> peerEndpoints;
  private final List<ManagedChannel> channels;
  private final List<String> settings = new ArrayList<>(TUNING);
  private boolean closed;

  /** What this machine lacks for such a cluster, and how to have it; empty if nothing. */
  public static Optional<String> lacking() {
    return program().isPresent()
        ? Optional.empty()
        : Optional.of("etcd is not installed (Debian: apt-get install etcd-server)");
  }

  private static Optional<Path> program() {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(System.getenv().getOrDefault("PATH", ""))
        .map(folder -> Path.of(folder, "etcd").toAbsolutePath())
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  /**
   * Starts nothing yet.
   *
   * @param directory is deleted on {@link #close}, or when this process is told to end
   * @param flags further ones that suit the load
   */
  public EtcdCluster(Path directory, int nodes, List<String> flags) throws IOException {
    this.directory = directory;
    List<String> endpoints = Ports.free(2 * nodes).stream().map(Programs::loopback).toList();
    this.clientEndpoints = endpoints.subList(0, nodes);
    this.peerEndpoints = endpoints.subList(nodes, 2 * nodes);
    this.channels = clientEndpoints.stream().map(EtcdCluster::connect).toList();
    this.guardian = Guardian.start(directory.resolve("guardian.log"));
    settings.addAll(flags);
  }

  /** A channel whose replies arrive on its network thread, without a hand-off. */
  public static ManagedChannel connect(String endpoint) {
    return NettyChannelBuilder.forTarget(endpoint)
        .usePlaintext()
        .proxyDetector(target -> null)
        .directExecutor()
        .disableRetry()
        .build();
  }

  /** Starts the nodes. */
  public void start() throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::closeAtExit, "etcd-cleanup"));
    Path program =
        program().orElseThrow(() -> new ClusterException(lacking().orElse("etcd is missing")));
    if (help(program).contains(FREELIST)) {
      settings.add(FREELIST + "=map");
    }
    String members =
        IntStream.range(0, peerEndpoints.size())
            .mapToObj(node -> name(node) + "=" + url(peerEndpoints.get(node)))
            .collect(Collectors.joining(","));
    for (int node = 0; node < clientEndpoints.size(); node++) {
      Process process =
          Launch.start(
              Stream.concat(command(program, node, members).stream(), settings.stream()).toList(),
              Map.of(),
              directory,
              directory.resolve(name(node) + ".log"));
      processes.add(process);
      guardian.watch(ProcessMark.of(process.toHandle()));
    }
  }

  private static String help(Path program) throws IOException {
    Process help =
        new ProcessBuilder(program.toString(), "--help").redirectErrorStream(true).start();
    return new String(help.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** The flags that differ from etcd's defaults and affect its performance. */
  public List<String> settings() {
    return List.copyOf(settings);
  }

  public List<Long> processIds() {
    return processes.stream().map(Process::pid).toList();
  }

  private List<String> command(Path program, int node, String members) {
    String client = url(clientEndpoints.get(node));
    String peer = url(peerEndpoints.get(node));
    return List.of(
        program.toString(),
        "--name=" + name(node),
        "--data-dir=" + directory.resolve(name(node)),
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--initial-cluster=" + members,
        "--initial-cluster-state=new",
        "--logger=zap",
        "--log-level=warn");
  }

  /** Waits until there is one. */
  public Leader leader() throws ClusterException, InterruptedException {
    long deadline = System.nanoTime() + ClusterLimits.START_MAX.toNanos();
    while (System.nanoTime() < deadline) {
      for (int node = 0; node < channels.size(); node++) {
        Optional<Leader> leader = asLeader(node);
        if (leader.isPresent()) {
          return leader.get();
        }
      }
      TimeUnit.NANOSECONDS.sleep(ClusterLimits.LOOK_EVERY.toNanos());
    }
    throw new ClusterException(
        "no node of etcd leads; what they say:" + LogTail.of(directory.resolve(name(0) + ".log")));
  }

  private Optional<Leader> asLeader(int node) {
    try {
      StatusResponse status =
          MaintenanceGrpc.newBlockingStub(channels.get(node))
              .withDeadlineAfter(ClusterLimits.STATUS_MAX.toMillis(), TimeUnit.MILLISECONDS)
              .status(StatusRequest.getDefaultInstance());
      if (status.getLeader() == 0 || status.getLeader() != status.getHeader().getMemberId()) {
        return Optional.empty();
      }
      return Optional.of(
          new Leader(
              clientEndpoints.get(node),
              processes.get(node).pid(),
              status.getRaftIndex(),
              status.getVersion()));
    } catch (StatusRuntimeException notYet) {
      channels.get(node).resetConnectBackoff();
      return Optional.empty();
    }
  }

  private static String name(int node) {
    return "etcd" + (node + 1);
  }

  private static String url(String endpoint) {
    return "http://" + endpoint;
  }

  private void closeAtExit() {
    try {
      close();
    } catch (IOException e) {
      System.err.println("cleaning up: " + e.getMessage());
    }
  }

  /** Kills its processes and deletes its directory. */
  @Override
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    channels.forEach(ManagedChannel::shutdownNow);
    for (Process process : processes) {
      ProcessMark.of(process.toHandle()).kill();
    }
    guardian.close();
    Folders.delete(directory);
  }
}
