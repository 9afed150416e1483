package io.rialto.chaos.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.Installation;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.monitoring.Promtool.Verdict;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Prometheus gets of real programs. */
class MetricsIT {
  /** Cold programs on a slow and busy machine. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final List<Process> PROCESSES = new ArrayList<>();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir private static Path directory;
  private static String leader;
  private static String proxy;
  private static String simulator;

  @BeforeAll
  static void scrapeALeaderAProxyAndASimulator() throws IOException {
    List<Integer> ports = freePorts(9);
    String members =
        "n1=127.0.0.1:%d/127.0.0.1:%d,n2=127.0.0.1:%d/127.0.0.1:%d"
            .formatted(ports.get(0), ports.get(1), ports.get(2), ports.get(3));
    List<Integer> health = ports.subList(4, 6);
    for (int i = 0; i < health.size(); i++) {
      String id = "n" + (i + 1);
      start(
          "raft-node",
          "--id=" + id,
          "--data=" + directory.resolve(id),
          "--members=" + members,
          "--health=127.0.0.1:" + health.get(i),
          "--bootstrap");
    }
    start(
        "quote-proxy",
        "quote-proxy",
        "--listen=127.0.0.1:0",
        "--health=127.0.0.1:" + ports.get(6),
        "--source=127.0.0.1:" + ports.get(7),
        "--data=" + directory.resolve("proxy"));

    start(
        "quote-proxy",
        "quote-simulator",
        "--listen=127.0.0.1:" + ports.get(7),
        "--health=127.0.0.1:" + ports.get(8));
    leader = awaitScraped(health, "rialto_follower_lag_entries{");
    proxy = awaitScraped(ports.subList(6, 7), "rialto_proxy_hits_total");
    simulator = awaitScraped(ports.subList(8, 9), "rialto_simulator_hits_total");
  }

  @AfterAll
  static void stop() {
    PROCESSES.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void alertsAndDashboardNameOnlyMetricsThatAreThere() throws IOException {
    TreeSet<String> there = new TreeSet<>(Monitoring.in(leader));
    there.addAll(Monitoring.in(proxy));
    // Only programs with a certificate have it.
    there.add("rialto_certificate_expiry_timestamp_seconds");

    assertThat(there).containsAll(Monitoring.named());
  }

  @Test
  void theManualNamesEachMetric() throws IOException {
    String manual = Files.readString(BuiltPrograms.root().resolve("docs/operating/metrics.md"));
    TreeSet<String> there = new TreeSet<>(Monitoring.in(leader));
    there.addAll(Monitoring.in(proxy));
    there.addAll(Monitoring.in(simulator));

    assertThat(there)
        .filteredOn(metric -> metric.startsWith("rialto_"))
        .map(metric -> metric.replaceFirst("_(bucket|sum|count)$", ""))
        .allSatisfy(metric -> assertThat(manual).contains("`" + metric));
  }

  @Test
  void prometheusFindsNoFaultWithThem() throws Exception {
    Promtool.require();
    for (String scraped : List.of(leader, proxy, simulator)) {
      Path file = Files.writeString(directory.resolve("scraped.txt"), scraped);

      Verdict verdict = Promtool.run(file, "check", "metrics");

      assertThat(verdict).isEqualTo(new Verdict(0, ""));
    }
  }

  private static void start(String module, String... arguments) throws IOException {
    Path jar = new Installation(BuiltPrograms.root()).jar(module);
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "@../../distribution/jvm/common.flags",
                "@../../distribution/jvm/server.flags",
                "@../../distribution/jvm/compilers.flags",
                "-XX:CompilerDirectivesFile=../../distribution/jvm/compilers.json",
                "-jar",
                jar.toString()));
    command.addAll(List.of(arguments));
    Path log = directory.resolve(module + PROCESSES.size() + ".log");
    PROCESSES.add(
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start());
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }

  /** The metrics of the first program there that has the wanted one. */
  private static String awaitScraped(List<Integer> ports, String wanted) {
    return await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(
            () -> {
              for (int port : ports) {
                String scraped = scrape(port);
                if (scraped.contains(wanted)) {
                  return scraped;
                }
              }
              return "";
            },
            scraped -> !scraped.isEmpty());
  }

  private static String scrape(int port) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + port + "/metrics");
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(PATIENCE).build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
