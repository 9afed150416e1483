package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rialto.chaos.ValidatedApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The chart of the unpacked archive, installed as the manual says on a real API server. */
@Tag("full")
class HelmChartIT {
  private static final String NAME = "rialto-helm-trial";
  private static final String NODES = "StatefulSet/rialto-node";
  private static final String GATEWAYS = "Deployment/rialto-gateway";
  private static final String AUTHENTICATION = "Job/rialto-authentication-1";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static Path root;
  private static String chart;
  private static ApiServer kubernetes;
  private static DockerPods pods;

  @BeforeAll
  static void install() throws IOException, InterruptedException {
    String programs = System.getenv("RIALTO_TEST_KUBERNETES");
    assumeTrue(
        programs != null,
        "RIALTO_TEST_KUBERNETES names no folder with kube-apiserver, kubectl and helm");
    root = Box.unpackArchive();
    chart = root.resolve("helm/rialto").toString();
    Path folder = Files.createDirectory(root.resolveSibling("kubernetes"));
    kubernetes = new ApiServer(Path.of(programs), folder);
    kubernetes.start();
    String page = Files.readString(root.resolve("docs/operating/kubernetes.md"));
    kubernetes.ok(
        "PATH="
            + root
            + ":$PATH IMAGE="
            + NAME
            + " CHART="
            + chart
            + page.split("```(bash)?", -1)[1]);
    kubernetes.ok(
        "kubectl -n rialto get secret,service,statefulset,deployment,job,cronjob,hpa -o json >objects.json");
    pods =
        new DockerPods(
            NAME, folder, JSON.readTree(folder.resolve("objects.json").toFile()).get("items"));
  }

  @AfterAll
  static void stop() throws IOException, InterruptedException {
    if (kubernetes != null) {
      kubernetes.close();
    }
    if (pods != null) {
      pods.remove();
      Box.docker("image", "rm", NAME);
    }
  }

  @Test
  void itPassesStrictValidationAndTheRestrictedPodSecurityLevel()
      throws IOException, InterruptedException {
    kubernetes.ok(
        "kubectl create namespace strict; kubectl label namespace strict pod-security.kubernetes.io/warn=restricted");
    String render = "helm template other " + chart + " -n strict --set image=x ";
    String apply =
        " | kubectl -n strict apply --dry-run=server --validate=strict --warnings-as-errors -f -";

    assertThat(kubernetes.ok(render + apply))
        .contains("poddisruptionbudget", "cronjob", "networkpolicy", "quote-simulator");
    assertThat(
            kubernetes.ok(
                render
                    + "--set quoteProxy.prices=finnhub,quoteProxy.envFrom[0].secretRef.name=key,node.count=5"
                    + ",backup.enabled=false,storageClassName=fast,node.extraArgs[0]=--x"
                    + ",networkPolicy.clients[0].podSelector.matchLabels.app=mine"
                    + apply))
        .doesNotContain("cronjob", "quote-simulator");
    assertThat(kubernetes.run(render + "| sed s/podManagementPolicy/podPolicy/" + apply).words())
        .contains("unknown field");
    assertThat(kubernetes.run(render + "| sed /seccompProfile/d" + apply).exitCode()).isNotZero();
  }

  @Test
  void onlyGatewaysAreScaled() throws IOException, InterruptedException {
    String upgrade = "helm upgrade rialto " + chart + " -n rialto --reuse-values --set ";

    assertThat(kubernetes.run(upgrade + "node.count=5").words())
        .contains("node.count cannot change");
    kubernetes.ok(upgrade + "image=newer,gateway.maxReplicas=20");
    assertThat(
            kubernetes.ok(
                "kubectl -n rialto get hpa -o jsonpath='{..scaleTargetRef.name} {..maxReplicas}'"))
        .isEqualTo("rialto-gateway 20");
  }

  @Test
  void itsPodsTradeSurviveANodeAtANewAddressAndBackUp() throws IOException, InterruptedException {
    Box.assumeImage("eclipse-temurin:25-jre");
    Box.buildImage(root, NAME);
    pods.makeNetwork();
    pods.start("Deployment/rialto-quote-simulator", "simulator");
    pods.start("StatefulSet/rialto-quote-proxy", "rialto-quote-proxy-0");
    List<String> nodes = List.of("rialto-node-0", "rialto-node-1", "rialto-node-2");
    for (String node : nodes) {
      pods.start(NODES, node);
    }
    nodes.forEach(node -> pods.awaitProbes(NODES, node));
    pods.complete(AUTHENTICATION, "authentication");
    pods.start(GATEWAYS, "gateway");
    pods.awaitProbes(GATEWAYS, "gateway");
    pods.awaitProbes("StatefulSet/rialto-quote-proxy", "rialto-quote-proxy-0");
    pods.awaitProbes("Deployment/rialto-quote-simulator", "simulator");

    assertThat(api("/summary?user=root", "").get("name").asText()).isEqualTo("NOT_LOGGED_IN");
    String token =
        api("/login", "-d '{\"user\":\"root\",\"password\":\"'$(cat password)'\"}'")
            .get("token")
            .asText();
    command(token, "before", "\"ADD\",\"amount\":\"100\"");
    command(token, "price", "\"QUOTE\",\"symbol\":\"AAPL\"");

    pods.delete("rialto-node-0");
    pods.start(NODES, "rialto-node-0");
    pods.awaitProbes(NODES, "rialto-node-0");
    pods.delete("rialto-node-1");
    command(token, "after", "\"ADD\",\"amount\":\"10\"");
    assertThat(api("/summary?user=root", "--oauth2-bearer " + token).at("/summary/cash").asText())
        .isEqualTo("110.00");
    assertThat(pods.complete("CronJob/rialto-backup", "backup")).contains("replayed");
    pods.complete(AUTHENTICATION, "authentication");
  }

  /** Sends it until it is done, as the manual tells clients to. */
  private static void command(String token, String key, String fields) {
    String options =
        "--oauth2-bearer "
            + token
            + " -H 'Idempotency-Key: "
            + key
            + "' -d '{\"user\":\"root\",\"command\":"
            + fields
            + "}'";
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> assertThat(api("/commands", options).toString()).contains("\"kind\":\"done\""));
  }

  private static JsonNode api(String path, String options)
      throws IOException, InterruptedException {
    String host = "rialto-gateway.rialto.svc.cluster.local:7400";
    JsonNode answer =
        JSON.readTree(
            kubernetes.ok(
                "curl -sS --noproxy '*' --cacert gateway/console.crt --resolve "
                    + host
                    + ":"
                    + pods.address("gateway")
                    + " "
                    + options
                    + " 'https://"
                    + host
                    + "/api/v1"
                    + path
                    + "'"));
    // All failures have one schema, so any of their statuses selects it.
    int status = answer.get("kind").asText().equals("done") ? 200 : 400;
    assertThat(
            ValidatedApi.SPECIFICATION.faults(
                options.contains("-d '") ? "POST" : "GET",
                "/api/v1" + path.replaceFirst("\\?.*", ""),
                status,
                Map.of("Content-Type", List.of("application/json")),
                answer.toString()))
        .isEmpty();
    return answer;
  }
}
