package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.chaos.ValidatedApi;
import io.rialto.client.cli.Json;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The services of compose.yaml, built and started from the unpacked archive, on free ports. Grafana
 * is not started: the test asks Prometheus what it would ask.
 */
@Tag("full")
@Tag("suite-packages")
class ComposeIT {
  private static final String NAME = "rialto-compose-trial";
  private static final List<String> PROGRAMS =
      List.of("n1", "n2", "n3", "quote-proxy", "quote-simulator", "console");
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Queries that rightly find nothing in a cluster without certificates, backups and faults. */
  private static final Pattern EMPTY = Pattern.compile("certificate|backup|faults|code!=");

  private static Path root;
  private static List<String> compose;
  private static FileChannel turn;
  private static String prometheus;

  @BeforeAll
  static void up() throws IOException, InterruptedException {
    root = Box.unpackArchive();
    Box.assumeImage(named("Dockerfile", "FROM (\\S+)"));
    Box.assumeImage(named("compose.yaml", "image: (prom/\\S+)"));
    Box.assumeImage(named("compose.yaml", "image: (haproxy:\\S+)"));
    compose = Compose.command();
    turn = Compose.awaitSubnet();
    Box.buildImage(root, NAME);
    compose("down --volumes --timeout 0");
    compose("run --rm -T volumes init");
    compose("up -d prometheus haproxy gateway " + String.join(" ", PROGRAMS));
    prometheus = published("prometheus 9090");
  }

  @AfterAll
  static void down() throws IOException, InterruptedException {
    if (compose != null) {
      Files.writeString(Path.of("target", "compose.log"), compose("logs --no-color"));
      compose("down --volumes --timeout 0");
      Box.docker("image", "rm", NAME);
      turn.close();
    }
  }

  @Test
  void prometheusReachesEachProgramAndJudgesByTheAlerts() {
    soon()
        .untilAsserted(
            () -> {
              assertThat(query("up == 1").findValuesAsString("instance"))
                  .map(instance -> instance.replace(":7201", ""))
                  .containsAll(PROGRAMS)
                  .hasSize(PROGRAMS.size() + 2);
              assertThat(query("rialto_ready == 1")).hasSize(3);
              assertThat(
                      Json.MAPPER
                          .readTree(get(prometheus + "/api/v1/rules"))
                          .findValuesAsString("health"))
                  .containsOnly("ok");
            });
  }

  @Test
  void theDashboardShowsWhatIsTradedFromOutside() throws IOException {
    List<String> panels =
        Json.MAPPER
            .readTree(root.resolve("monitoring/dashboard.json").toFile())
            .findValuesAsString("expr");
    assertThat(panels).isNotEmpty();

    try (RialtoClient client =
        RialtoClient.connect(ClientOptions.of(List.of("10.78.0.11:7001")).withDeadline(PATIENCE))) {
      assertThat(client.add("alice", 100_00).kind()).isEqualTo(CommandResult.Kind.DONE);
      soon()
          .untilAsserted(
              () -> {
                assertThat(client.quote("alice", "BRK.B").kind())
                    .isEqualTo(CommandResult.Kind.DONE);
                // The panels by method show only typed calls, and one only those that fail.
                assertThat(client.trading().portfolio("nobody").join().kind())
                    .isEqualTo(CommandResult.Kind.REJECTED);
                assertThat(query("rialto_simulator_hits_total > 0")).hasSize(1);
                for (String panel : panels) {
                  JsonNode series =
                      query(panel.replace("$job", "rialto").replace("$__rate_interval", "1m"));
                  assertThat(!series.isEmpty() || EMPTY.matcher(panel).find()).as(panel).isTrue();
                }
              });
    }
  }

  @Test
  void theProxyGetsItsSourceAndKeyFromTheEnvironmentFile()
      throws IOException, InterruptedException {
    Path variables =
        Files.writeString(
            root.resolve("prices.env"), "RIALTO_PRICES=--prices finnhub\nFINNHUB_API_KEY=k3y\n");
    assertThat(compose("--env-file " + variables + " config"))
        .containsPattern("--prices\\s+(- )?finnhub")
        .contains("FINNHUB_API_KEY: k3y");
  }

  @Test
  void gatewaysComeAndGoUnderLoadWithoutAFailedRequest() throws Exception {
    String api = published("haproxy 7480") + "/api/v1";
    soon().until(() -> deposit(api, 0) == 200);
    AtomicBoolean isScaled = new AtomicBoolean();
    FutureTask<List<Integer>> load =
        new FutureTask<>(
            () -> {
              List<Integer> statuses = new ArrayList<>();
              while (!isScaled.get()) {
                statuses.add(deposit(api, statuses.size() + 1));
              }
              return statuses;
            });
    new Thread(load).start();
    try {
      compose("up -d --no-recreate --no-deps --scale gateway=3 gateway");
      soon().until(() -> query("rialto_console_api_answers_total{kind='done'} > 0").size() == 3);
      compose("up -d --no-recreate --no-deps --scale gateway=2 gateway");
    } finally {
      isScaled.set(true);
    }

    assertThat(load.get()).containsOnly(200);
    assertThat(
            new ValidatedApi(api.replace("api/v1", ""), "")
                .get("/summary?user=scaled")
                .at("/summary/cash"))
        .isEqualTo((load.get().size() + 1) + ".00");
  }

  /** A gateway that the nodes keep waiting asks for a retry; any other failure is the scaling's. */
  private static int deposit(String api, int key) throws IOException, InterruptedException {
    HttpResponse<String> response =
        HTTP.send(
            HttpRequest.newBuilder(URI.create(api + "/commands"))
                .header("Idempotency-Key", "deposit-" + key)
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"command\":\"ADD\",\"user\":\"scaled\",\"amount\":\"1\"}"))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    // HAProxy's own errors are HTML.
    if (response.body().startsWith("{")) {
      ValidatedApi.SPECIFICATION.check(response);
    }
    boolean nodesAreSlow = response.statusCode() > 500 && response.body().contains("\"attempts\"");
    return nodesAreSlow ? deposit(api, key) : response.statusCode();
  }

  @Test
  void theConsoleServesItsPage() throws IOException, InterruptedException {
    String console = published("console 7400");

    soon().untilAsserted(() -> assertThat(get(console + "/")).contains("<title>Rialto"));
  }

  @Test
  void theProgramsStartFromTheImagesClassDataArchives() throws IOException, InterruptedException {
    for (String program : List.of("n1", "quote-proxy", "console")) {
      assertThat(compose("exec -T " + program + " cat /proc/1/maps"))
          .as(program)
          .contains("/opt/rialto/archives/");
    }
  }

  @Test
  void otherSubcommandsRunInTheImage() throws IOException, InterruptedException {
    assertThat(compose("exec -T n1 /opt/rialto/bin/rialto tiers --help"))
        .contains("Usage: rialto tiers");
  }

  private static String named(String file, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(root.resolve(file)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static String compose(String words) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "RIALTO_IMAGE=" + NAME,
                "CONSOLE_PORT=0",
                "API_PORT=0",
                "PROMETHEUS_PORT=0",
                "RIALTO_SYMBOLS=exchange"));
    command.addAll(compose);
    command.addAll(
        List.of("--project-name", NAME, "--file", root.resolve("compose.yaml").toString()));
    command.addAll(List.of(words.split(" ")));
    return ok(Box.onThisMachine(command));
  }

  private static String ok(Box.Ended ended) {
    assertThat(ended.exitCode()).as(ended.words()).isZero();
    return ended.words();
  }

  private static String published(String serviceAndPort) throws IOException, InterruptedException {
    return "http://" + compose("port " + serviceAndPort).strip();
  }

  private static JsonNode query(String expression) throws IOException {
    return Json.MAPPER
        .readTree(
            get(
                prometheus
                    + "/api/v1/query?query="
                    + URLEncoder.encode(expression, StandardCharsets.UTF_8)))
        .at("/data/result");
  }

  private static String get(String address) throws IOException {
    try (InputStream page = URI.create(address).toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static ConditionFactory soon() {
    return await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptionsInstanceOf(IOException.class);
  }
}
