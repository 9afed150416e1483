package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.chaos.ValidatedApi;
import io.rialto.client.cli.Json;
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
import tools.jackson.databind.JsonNode;

/** The chart of the unpacked archive, installed as the manual says on a real API server. */
@Tag("full")
@Tag("suite-packages")
class HelmChartIT {
  private static final String NAME = "rialto-helm-trial";
  private static final String NODES = "StatefulSet/rialto-node";
  private static final String GATEWAYS = "Deployment/rialto-gateway";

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
    String[] page =
        Files.readString(root.resolve("docs/operating/kubernetes.md")).split("```(bash)?", -1);
    kubernetes.ok(
        "PATH=%s:$PATH IMAGE=%s CHART=%s".formatted(root, NAME, chart)
            + page[1]
            + page[3]
            + page[5]
            + "deploy");
    kubernetes.ok(
        "kubectl -n rialto get secret,service,statefulset,deployment,job,cronjob,hpa -o json >objects.json");
    pods =
        new DockerPods(
            NAME,
            folder,
            Json.MAPPER.readTree(folder.resolve("objects.json").toFile()).get("items"));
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
  void theLogSettingsReachEveryServerAndTheBackup() throws IOException, InterruptedException {
    String render = "helm template other " + chart + " --set image=x,logging.level=debug";

    assertThat(kubernetes.ok(render + ",logging.format=json").lines())
        .filteredOn(line -> line.contains("RIALTO_LOG_LEVEL") && line.contains("RIALTO_LOG_FORMAT"))
        .as("four servers, and the chart's two workloads that take backups")
        .hasSize(6);
    assertThat(kubernetes.run(render + ",logging.format=xml").exitCode()).isNotZero();
  }

  @Test
  void onlyGatewaysAreScaled() throws IOException, InterruptedException {
    String upgrade = "helm upgrade rialto " + chart + " -n rialto --reuse-values --set ";

    assertThat(kubernetes.run(upgrade + "node.count=5").words())
        .contains("node.count cannot change");
    setReadyVoters("rialto", 3);
    kubernetes.ok(upgrade + "image=newer,gateway.maxReplicas=20");
    assertThat(
            kubernetes.ok(
                "kubectl -n rialto get hpa -o jsonpath='{..scaleTargetRef.name} {..maxReplicas}'"))
        .isEqualTo("rialto-gateway 20");
  }

  @Test
  void anUpgradeWaitsForAllVotersUnlessItStopsNoneOrIsForcedOnce()
      throws IOException, InterruptedException {
    kubernetes.ok("helm install rialto " + chart + " -n sick --create-namespace --set image=a");
    String upgrade = "helm upgrade rialto " + chart + " -n sick --reuse-values --set ";
    setReadyVoters("sick", 2);

    assertThat(kubernetes.run(upgrade + "image=b").words())
        .contains("only 2 of 3 voters are ready", "--set node.forceRevision=2");
    kubernetes.ok(upgrade + "image=b,node.forceRevision=2");
    assertThat(kubernetes.run(upgrade + "image=c").words()).contains("node.forceRevision=3");
    kubernetes.ok(upgrade + "image=c,node.updateStrategy=OnDelete");
    assertThat(get("sick", "statefulset rialto-node", "{..image} {.spec.updateStrategy}"))
        .isEqualTo("c {\"type\":\"OnDelete\"}");
  }

  @Test
  void renderedManifestsTakeANewImageButNoOtherCount() throws IOException, InterruptedException {
    kubernetes.ok("kubectl create namespace rendered");
    kubernetes.ok(apply(chart, "rendered", "image=a"));

    kubernetes.ok(apply(chart, "rendered", "image=b,node.updateStrategy=OnDelete"));

    assertThat(kubernetes.run(apply(chart, "rendered", "image=b,node.count=5")).words())
        .contains("updates to statefulset spec");
    assertThat(get("rendered", "statefulset rialto-node", "{..image} {.spec.replicas}"))
        .isEqualTo("b 3");
  }

  @Test
  void aNewReleaseCanReplaceAnUnreadyProxyAndMountsItsBackupVolume() {
    assertThat(
            pods.object("StatefulSet/rialto-quote-proxy")
                .at("/spec/podManagementPolicy")
                .asString())
        .isEqualTo("Parallel");
    assertThat(pods.object(pods.job("backup")).findValuesAsString("claimName"))
        .containsExactly("rialto-backup");
  }

  @Test
  void backupsToABucketNeedNoVolumeAndHaveADeadlineAndTheirOwnHostName()
      throws IOException, InterruptedException {
    String render =
        "helm template rialto " + chart + " --set image=a,serviceAccountName=s3,backup.to=";

    assertThat(kubernetes.ok(render + "s3://bucket/in -s templates/backup.yaml"))
        .contains("activeDeadlineSeconds: 3000", "serviceAccountName: \"s3\"")
        .doesNotContain("PersistentVolumeClaim", "claimName", "hostname:");
    assertThat(kubernetes.run(render + "/tmp/lost").words()).contains("backup.to must be");
  }

  private static String apply(String chart, String namespace, String values) {
    return "helm template rialto %1$s -n %2$s --set %3$s | kubectl -n %2$s apply -f -"
        .formatted(chart, namespace, values);
  }

  private static String get(String namespace, String objects, String fields)
      throws IOException, InterruptedException {
    return kubernetes.ok(
        "kubectl -n %s get %s -o jsonpath='%s'".formatted(namespace, objects, fields));
  }

  /** No controller runs here. */
  private static void setReadyVoters(String namespace, int ready)
      throws IOException, InterruptedException {
    kubernetes.ok(
        "kubectl -n %s patch statefulset rialto-node --subresource=status".formatted(namespace)
            + " -p '{\"status\": {\"replicas\": 7, \"readyReplicas\": %d}}'".formatted(ready));
  }

  @Test
  void theImagePassesSubcommandsOnAndLeavesRoomBesideTheHeap()
      throws IOException, InterruptedException {
    Box.assumeImage("eclipse-temurin:25-jre");
    Box.buildImage(root, NAME);
    try (Box box = Box.start(NAME, "--entrypoint=env", "--memory=384m")) {
      for (String subcommand : List.of("archive", "dumplog", "tiers", "inspect")) {
        assertThat(box.ok("10001", "/opt/rialto/bin/rialto " + subcommand + " --help"))
            .containsPattern("Usage: .*" + subcommand);
      }
      assertThat(
              box.ok(
                  "10001",
                  "RIALTO_JVM_OPTIONS=-XX:+PrintCommandLineFlags /opt/rialto/bin/rialto console --help"))
          .contains("-XX:MaxHeapSize=" + (192 << 20), "-XX:CICompilerCount=2");
      assertThat(box.ok("10001", "ls /opt/rialto/programs/lib"))
          .contains("sts-", "ssooidc-")
          .doesNotContain("testcontainers", "docker-java");
    }
  }

  @Test
  void itsPodsTradeReplaceOneVolumeBackUpAndNeverBootstrapAgain()
      throws IOException, InterruptedException {
    Box.assumeImage("eclipse-temurin:25-jre");
    Box.buildImage(root, NAME);
    pods.makeNetwork();
    pods.start("Deployment/rialto-quote-simulator", "simulator");
    pods.start("StatefulSet/rialto-quote-proxy", "rialto-quote-proxy-0");
    List<String> nodes = List.of("rialto-node-0", "rialto-node-1", "rialto-node-2");
    for (String node : nodes) {
      pods.start(NODES, node);
    }
    String signal = "touch /data/node/bootstrap.signal";
    assertThat(root.resolve("docs/operating/kubernetes.md")).content().contains(signal);
    assertThat(kubernetes.ok("helm get notes rialto -n rialto --revision 1")).contains(signal);
    for (String node : nodes) {
      pods.awaitLog(node, "serving on");
      pods.exec(node, signal);
    }
    nodes.forEach(node -> pods.awaitProbes(NODES, node));
    pods.complete(pods.job("authentication"), "authentication");
    pods.start(GATEWAYS, "gateway");
    pods.awaitProbes(GATEWAYS, "gateway");
    pods.awaitProbes("StatefulSet/rialto-quote-proxy", "rialto-quote-proxy-0");
    pods.awaitProbes("Deployment/rialto-quote-simulator", "simulator");

    assertThat(api("/summary?user=root", "").get("name").asString()).isEqualTo("NOT_LOGGED_IN");
    String token =
        api("/login", "-d '{\"user\":\"root\",\"password\":\"'$(cat password)'\"}'")
            .get("token")
            .asString();
    command(token, "before", "\"ADD\",\"amount\":\"100\"");
    command(token, "price", "\"QUOTE\",\"symbol\":\"AAPL\"");

    pods.delete("rialto-node-0");
    pods.loseVolume("rialto-node-0");
    pods.start(NODES, "rialto-node-0");
    pods.awaitProbes(NODES, "rialto-node-0");
    pods.delete("rialto-node-1");
    command(token, "after", "\"ADD\",\"amount\":\"10\"");
    assertThat(api("/summary?user=root", "--oauth2-bearer " + token).at("/summary/cash").asString())
        .isEqualTo("110.00");
    assertThat(pods.complete("CronJob/rialto-backup", "backup")).contains("replayed");
    pods.complete(pods.job("authentication"), "authentication");

    for (String node : nodes) {
      pods.delete(node);
      pods.loseVolume(node);
    }
    for (String node : nodes) {
      pods.start(NODES, node);
    }
    nodes.forEach(node -> pods.awaitLog(node, "this node begins no cluster by itself"));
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
        Json.MAPPER.readTree(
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
    int status = answer.get("kind").asString().equals("done") ? 200 : 400;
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
