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
 * A cluster for the tests of one class: real nodes as processes of this machine, with a simulated
 * price source that answers at once. It is started before the first test, and gone after the last,
 * also if the tests' process is killed.
 *
 * <pre>{@code
 * @RegisterExtension static final RialtoCluster CLUSTER = new RialtoCluster();
 * }</pre>
 *
 * <p>Needs a POSIX shell and {@code tar}. Thread-safe.
 */
public final class RialtoCluster implements BeforeAllCallback, AfterAllCallback {
  private static final int NODES = 3;
  private static final NodeStatus SILENT = NodeStatus.getDefaultInstance();
  private static final Pattern ENDPOINT = Pattern.compile("\"endpoint\":\"([^\"]+)\"");

  /** Ends with its standard input, which this process holds open; then nothing is left. */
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

  /** Three nodes, of which one may fail. */
  public RialtoCluster() {
    this(NODES);
  }

  /**
   * @param nodes how many; a majority of them has to run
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
   * Makes the cluster run a custom state machine instead of trading.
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
    String status =
        cluster(
            "up",
            "--nodes=" + nodes,
            "--delay-scale=0",
            machine == null ? "--symbols=" + symbols.word() : "--machine=" + machine,
            "--no-console",
            "--json");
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
        client.close();
        client = null;
      }
    } finally {
      if (guard != null) {
        guard.getOutputStream().close();
        guard.waitFor();
      }
    }
  }

  /** Public addresses of all nodes, host:port. */
  public synchronized List<String> endpoints() {
    return endpoints;
  }

  /** A client that all tests may share; closed with the cluster. */
  public synchronized RialtoClient client() {
    return client;
  }

  /**
   * Kills the node that leads, with SIGKILL. The others elect a leader among themselves.
   *
   * @return the id of the node, for {@link #restart}
   * @throws IOException if no node leads
   */
  public synchronized String killLeader() throws IOException, InterruptedException {
    String leader = leader();
    cluster("kill", leader);
    return leader;
  }

  /**
   * Starts a node again that was killed. Returns when it takes part.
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

  /** Runs a verb on this cluster and returns what it prints. */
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

  /** With the tests' own Java, and away from the clusters that the user has. */
  private ProcessBuilder command(List<String> words) {
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_STATE_HOME", directory.resolve("state").toString());

    return builder;
  }
}
