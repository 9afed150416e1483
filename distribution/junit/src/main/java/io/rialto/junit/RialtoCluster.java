package io.rialto.junit;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.shape.SymbolRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that runs a cluster for one test class. The nodes are real processes on this
 * host, and a simulated price source answers without delay. The cluster starts before the first
 * test. It is stopped and deleted after the last, even if the test JVM is killed.
 *
 * <pre>{@code
 * @RegisterExtension static final RialtoCluster CLUSTER = new RialtoCluster();
 * }</pre>
 *
 * <p>Register it in a static field. It works with JUnit 5 and 6, with or without Spring. It unpacks
 * Rialto (170 MB) to {@code ~/.cache/rialto/junit}, or below {@code $XDG_CACHE_HOME} if that is
 * set, and needs a POSIX shell and {@code tar}. The nodes' libraries stay off the test's class
 * path. Thread-safe.
 */
public final class RialtoCluster implements BeforeAllCallback, AfterAllCallback {
  private static final int NODES = 3;
  private static final NodeStatus SILENT = NodeStatus.getDefaultInstance();
  private static final Pattern ENDPOINT = Pattern.compile("\"endpoint\":\"([^\"]+)\"");

  /**
   * A script that stops and deletes the cluster when its standard input closes. This JVM holds that
   * open, so the cluster cannot outlive it.
   */
  private static final String GUARD =
      "trap '' HUP INT; while read -r _; do :; done; \"$0\" cluster down --cluster \"$1\"; rm -rf \"$1\"";

  private final int nodes;
  private SymbolRules symbols = SymbolRules.COURSE;
  private Path machine;

  private int classes;
  private Path launcher;
  private Path directory;
  private Process guard;
  private List<String> endpoints = List.of();
  private RialtoClient client;

  /** Creates a cluster of three nodes, which tolerates the failure of one. */
  public RialtoCluster() {
    this(NODES);
  }

  /**
   * Creates a cluster of another size.
   *
   * @param nodes the number of voters; the cluster serves while a majority of them runs
   */
  public RialtoCluster(int nodes) {
    this.nodes = nodes;
  }

  /** Makes the cluster accept tickers such as {@code AAPL}, and not only 1 to 3 letters. */
  public synchronized RialtoCluster withExchangeSymbols() {
    symbols = SymbolRules.EXCHANGE;
    return this;
  }

  /**
   * Makes the cluster run a custom state machine instead of trading, without a price source.
   *
   * @param jar must exist when the cluster starts; Maven packages it after the unit tests
   */
  public synchronized RialtoCluster withMachine(Path jar) {
    machine = jar.toAbsolutePath();
    return this;
  }

  /** Called by JUnit, also for nested classes, which share the cluster. */
  @Override
  public synchronized void beforeAll(ExtensionContext context)
      throws IOException, InterruptedException {
    if (classes++ == 0) {
      start();
    }
  }

  @Override
  public synchronized void afterAll(ExtensionContext context)
      throws IOException, InterruptedException {
    if (--classes == 0) {
      stop();
    }
  }

  private void start() throws IOException, InterruptedException {
    if (machine != null && symbols != SymbolRules.COURSE) {
      throw new IllegalStateException(
          "withExchangeSymbols() is for trading, not for withMachine()");
    }
    if (machine != null) {
      requireJar(machine);
    }
    launcher = Programs.folder().resolve("rialto");
    directory = Files.createTempDirectory("rialto-junit-");
    guard =
        command(List.of("sh", "-c", GUARD, launcher.toString(), directory.toString()))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    List<String> options = new ArrayList<>(List.of("--nodes=" + nodes, "--no-console", "--json"));
    options.addAll(
        machine == null
            // A test gets the same prices in every run.
            ? List.of("--delay-scale=0", "--seed=1", "--symbols=" + symbols.word())
            : List.of("--machine=" + machine));
    String status = cluster("up", options.toArray(String[]::new));
    // The nodes come first; the quote proxy and the simulator have endpoints too.
    endpoints =
        ENDPOINT.matcher(status).results().limit(nodes).map(found -> found.group(1)).toList();
    client = RialtoClient.connect(ClientOptions.of(endpoints));
  }

  private static void requireJar(Path jar) throws IOException {
    if (!Files.isRegularFile(jar)) {
      throw new IOException(
          "there is no jar " + jar + ": end the test's name with IT, and run `mvn verify`");
    }
    try {
      new ZipFile(jar.toFile()).close();
    } catch (ZipException e) {
      throw new IOException(jar + " is not a jar", e);
    }
  }

  private void stop() throws IOException, InterruptedException {
    try {
      if (client != null) {
        client.abort();
        client = null;
      }
    } finally {
      if (guard != null) {
        guard.getOutputStream().close();
        guard.waitFor();
      }
    }
  }

  /** The client addresses of all nodes, as {@code host:port}. */
  public synchronized List<String> endpoints() {
    return endpoints;
  }

  /** A client that all tests may share; closed with the cluster. */
  public synchronized RialtoClient client() {
    return client;
  }

  /**
   * Kills the leader with SIGKILL. The others elect a new one, if they are a majority.
   *
   * @return the killed node's id, for {@link #restart}
   * @throws IOException if there is no leader
   */
  public synchronized String killLeader() throws IOException, InterruptedException {
    String leader = leader();
    cluster("kill", leader);
    return leader;
  }

  /**
   * Restarts a killed node, and waits until it has rejoined the cluster.
   *
   * @param nodeId for example {@code n1}
   */
  public synchronized void restart(String nodeId) throws IOException, InterruptedException {
    cluster("restart", nodeId);
  }

  private String leader() throws IOException {
    return endpoints.stream()
        .map(endpoint -> client.status(endpoint, 0).exceptionally(dead -> SILENT).join())
        .filter(status -> status.getRole() == Role.LEADER)
        .findFirst()
        .map(NodeStatus::getNodeId)
        .orElseThrow(() -> new IOException("no node leads"));
  }

  /** Runs a {@code cluster} subcommand on this cluster, and returns its standard output. */
  private String cluster(String verb, String... options) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(launcher.toString(), "cluster", verb));
    words.addAll(List.of(options));
    words.add("--cluster=" + directory);
    Path said = Files.createTempFile(directory, verb, ".txt");
    Process process = command(words).redirectError(said.toFile()).start();
    process.getOutputStream().close();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("rialto cluster " + verb + ": " + Files.readString(said) + printed);
    }
    return printed;
  }

  /** Uses the tests' JDK, and a state directory apart from that of the user's own clusters. */
  private ProcessBuilder command(List<String> words) {
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_STATE_HOME", directory.resolve("state").toString());

    return builder;
  }
}
