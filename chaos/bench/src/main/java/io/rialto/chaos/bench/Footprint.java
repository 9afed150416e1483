package io.rialto.chaos.bench;

import io.rialto.admin.cluster.HealthPorts;
import io.rialto.admin.cluster.NodeOrders;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.experiments.ProcessUse;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/**
 * The memory and disk that one node uses.
 *
 * @param heapBytes live objects; NaN without the JDK's {@code jcmd}
 * @param stateBytes the files of a snapshot, with the audit log
 * @param auditBytes audit rows written so far, before compression
 * @param directoryBytes the data directory, with the Raft log
 */
public record Footprint(
    double heapBytes, long residentBytes, long stateBytes, long auditBytes, long directoryBytes) {
  private static final Pattern LIVE_HEAP = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
  private static final Pattern AUDIT =
      Pattern.compile("(?m)^rialto_audit_written_bytes_total\\S* (\\S+)");

  /**
   * Forces a snapshot and a full GC, so call it between loads.
   *
   * @param cluster started by {@link BenchRun#withMetrics}
   */
  public static Footprint of(ProcessCluster cluster, String node)
      throws IOException, InterruptedException {
    MeasuredCluster measured = new MeasuredCluster(cluster);
    measured.awaitServing(node, measured.appliedIndex());
    try (NodeOrders orders = new NodeOrders(cluster.file())) {
      orders.takeSnapshot(node);
    }
    return afterSnapshot(cluster, node);
  }

  /** The same for a node that has just taken its snapshot. */
  static Footprint afterSnapshot(ProcessCluster cluster, String node)
      throws IOException, InterruptedException {
    NodeStatus status = new MeasuredCluster(cluster).awaitServing(node, 0).status();
    long processId = cluster.file().node(node).processId();
    long residentBytes = ProcessUse.of(processId).map(ProcessUse::residentBytes).orElse(0L);
    return new Footprint(
        liveHeapBytes(processId).orElse(Double.NaN),
        residentBytes,
        status.getSnapshots().getBytes(),
        (long)
            find(AUDIT, metrics(cluster, node))
                .orElseThrow(() -> new BenchException(node + " does not report its audit bytes")),
        DiskScan.of(cluster.dataDirectory(node)).bytes());
  }

  /** Forces a full GC. Empty without the JDK's {@code jcmd}. */
  static OptionalDouble liveHeapBytes(long processId) throws IOException, InterruptedException {
    return find(LIVE_HEAP, Jcmd.run(processId, "GC.class_histogram"));
  }

  /** The node to measure: pausing a follower causes no election. */
  public static String follower(ProcessCluster cluster) throws IOException, InterruptedException {
    return new MeasuredCluster(cluster).follower();
  }

  private static String metrics(ProcessCluster cluster, String node) throws IOException {
    String address =
        new HealthPorts(cluster.directory())
            .of(node)
            .orElseThrow(() -> new BenchException(node + " has no health port"));
    URLConnection connection =
        URI.create("http://" + address + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
    connection.setReadTimeout((int) BenchLimits.SERVE_MAX.toMillis());
    try (InputStream page = connection.getInputStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static OptionalDouble find(Pattern number, String text) {
    return number
        .matcher(text)
        .results()
        .mapToDouble(found -> Double.parseDouble(found.group(1)))
        .findFirst();
  }

  public Footprint since(Footprint earlier) {
    return new Footprint(
        heapBytes - earlier.heapBytes,
        residentBytes - earlier.residentBytes,
        stateBytes - earlier.stateBytes,
        auditBytes - earlier.auditBytes,
        directoryBytes - earlier.directoryBytes);
  }
}
