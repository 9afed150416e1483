package io.rialto.chaos.node;

import io.rialto.admin.cluster.HealthPorts;
import io.rialto.chaos.promises.TrialCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** What a node answers on its HTTP health port. */
final class HealthPages {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Duration CALL_MAX = Duration.ofSeconds(30);

  private HealthPages() {}

  static HttpResponse<String> get(TrialCluster cluster, String node, String path)
      throws IOException, InterruptedException {
    String endpoint = new HealthPorts(cluster.directory()).of(node).orElseThrow();
    URI uri = URI.create("http://" + endpoint + "/" + path);
    return HTTP.send(
        HttpRequest.newBuilder(uri).timeout(CALL_MAX).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Why a node is not ready; empty if it is. */
  static String readyReasons(TrialCluster cluster, String node)
      throws IOException, InterruptedException {
    HttpResponse<String> ready = get(cluster, node, "ready");
    return ready.statusCode() == 200 ? "" : ready.body();
  }

  /** The port is closed while a node starts, and for a moment when a repair ends. */
  static void awaitReason(TrialCluster cluster, String node, String reason) {
    TrialCluster.soon()
        .pollInterval(Duration.ofMillis(50))
        .ignoreExceptionsInstanceOf(IOException.class)
        .failFast(() -> cluster.requireRunning(node))
        .until(() -> readyReasons(cluster, node), reasons -> reasons.contains(reason));
  }
}
