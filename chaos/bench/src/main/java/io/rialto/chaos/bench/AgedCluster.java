package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;

/** One of the two clusters of {@link AgingBench}, and what has been measured on it. */
final class AgedCluster implements AutoCloseable {
  private final ProcessCluster cluster;
  private final MeasuredCluster measured;
  private final ClientOptions administrator;
  private final AgingLoad load;
  private final Map<String, List<Double>> samples = new LinkedHashMap<>();

  /** Gives the cluster an archive and authentication. */
  AgedCluster(ProcessCluster cluster, int accounts) throws IOException {
    this.cluster = cluster;
    measured = new MeasuredCluster(cluster);
    StateSizes.archive(cluster, Duration.ofSeconds(10));
    BenchUser root = new BenchUser(ClusterAccess.ADMINISTRATOR, UUID.randomUUID().toString());
    ClusterAccess.close(cluster.file(), root.password());
    // One login for all of the load's sessions.
    ClientOptions anybody = cluster.file().clientOptions();
    administrator = anybody.withToken(root.logIn(anybody));
    load = new AgingLoad(administrator, accounts);
  }

  void age(int cycles) throws BenchException, InterruptedException {
    load.prepare();
    load.run(cycles);
  }

  void measureReads() throws BenchException {
    for (Map.Entry<String, AgingLoad.Read> read : load.reads().entrySet()) {
      long start = System.nanoTime();
      read.getValue().run();
      add(read.getKey() + "Millis", (System.nanoTime() - start) / 1e6);
    }
  }

  void measureFootprint() throws IOException, InterruptedException {
    ClusterFile.Node leader = cluster.file().node(measured.leader());
    try (RialtoClient operator = RialtoClient.connect(administrator)) {
      for (String node : cluster.file().endpoints()) {
        operator.takeSnapshot(node).get();
      }
    } catch (ExecutionException failed) {
      throw new BenchException("no snapshot was taken: " + failed.getCause().getMessage());
    }
    Footprint footprint = Footprint.afterSnapshot(cluster, leader.id());
    if (!Double.isNaN(footprint.heapBytes())) {
      add("heapMegabytes", footprint.heapBytes() / 1e6);
    }
    add("stateMegabytes", footprint.stateBytes() / 1e6);
    add("directoryMegabytes", footprint.directoryBytes() / 1e6);
    String[] open = new File("/proc/" + leader.processId() + "/fd").list();
    if (open != null) {
      add("descriptors", open.length);
    }
  }

  void measureLoad(int cycles) throws BenchException, InterruptedException {
    long before = measured.processorMillis();
    load.run(cycles);
    add("cpuMillisPerCycle", (measured.processorMillis() - before) / (double) cycles);
  }

  void measureRestart() throws IOException, InterruptedException {
    String node = measured.follower();
    long applied = measured.appliedIndex();
    cluster.kill(node);
    long start = System.nanoTime();
    cluster.launch(node);
    measured.awaitServing(node, applied);
    add("restartMillis", (System.nanoTime() - start) / 1e6);
  }

  private void add(String name, double sample) {
    samples.computeIfAbsent(name, first -> new ArrayList<>()).add(sample);
  }

  Map<String, Double> medians() {
    Map<String, Double> medians = new LinkedHashMap<>();
    samples.forEach(
        (name, all) -> medians.put(name, all.stream().sorted().toList().get(all.size() / 2)));
    return medians;
  }

  boolean replicasAgree() throws IOException, InterruptedException {
    return measured.compareReplicas().agrees();
  }

  @Override
  public void close() {
    load.close();
  }
}
