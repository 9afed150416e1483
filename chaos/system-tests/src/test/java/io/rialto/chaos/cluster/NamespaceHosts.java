package io.rialto.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.ClusterReport;
import io.rialto.admin.cluster.Guardian;
import io.rialto.admin.cluster.JavaRuntime;
import io.rialto.admin.cluster.Launch;
import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.ProcessMark;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.cli.ClusterVerb;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;

/**
 * Numbered hosts in network namespaces, on which a test starts nodes by hand, in storage format 10.
 * A node is named by its data directory, which any host can use.
 */
final class NamespaceHosts implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final Path folder;
  private final int count;
  private final Programs programs = BuiltPrograms.find();
  private final NamespaceNetwork network;
  private final Guardian guardian;
  private final Map<String, Start> starts = new HashMap<>();
  private final Map<String, Process> running = new TreeMap<>();

  private record Start(int host, List<String> command) {}

  NamespaceHosts(Path folder, int count) throws IOException {
    this.folder = folder;
    this.count = count;
    guardian = Guardian.start(folder.resolve("guardian.log"));
    network =
        NamespaceNetwork.open(
            IntStream.rangeClosed(1, count).mapToObj(host -> "h" + host).toList(), folder);
  }

  private NamespaceNetwork.Place place(int host) {
    return network.layout().nodes().get("h" + host);
  }

  String endpoint(int host) {
    return place(host).address() + ":7001";
  }

  String addresses(int host) {
    return place(host).address() + ":7101/" + endpoint(host);
  }

  List<String> allEndpoints() {
    return IntStream.rangeClosed(1, count).mapToObj(this::endpoint).toList();
  }

  /** Of the nodes that run, separated by commas. */
  String endpoints() {
    return String.join(",", runningEndpoints());
  }

  private List<String> runningEndpoints() {
    return running.keySet().stream().map(name -> endpoint(starts.get(name).host())).toList();
  }

  /** The options of one of some voters, which are on consecutive hosts. */
  List<String> voter(String id, List<String> voters, int firstHost) {
    String members =
        voters.stream()
            .map(voter -> voter + "=" + addresses(firstHost + voters.indexOf(voter)))
            .collect(Collectors.joining(","));
    return List.of("--id", id, "--members", members);
  }

  private List<String> on(int host) {
    return new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + place(host).namespace()));
  }

  void start(String name, int host, List<String> options, String... more) throws IOException {
    List<String> command = on(host);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JavaRuntime.flags(Optional.of(NodeRuntime.ofMinutes(List.of()))));
    command.addAll(List.of("-jar", programs.installation().jar("raft-node").toString(), "node"));
    command.addAll(List.of("--open", "--data", folder.resolve(name).toString()));
    command.addAll(options);
    command.addAll(List.of(more));
    starts.put(name, new Start(host, command));
    restart(name);
  }

  void restart(String name) throws IOException {
    running.put(name, launch(starts.get(name).command(), log(name)));
  }

  private Process launch(List<String> command, Path log) throws IOException {
    Map<String, String> variables = Map.of("HOME", folder.toString());
    Process process = Launch.start(command, variables, folder, log);
    guardian.watch(ProcessMark.of(process.toHandle()));
    return process;
  }

  private Path log(String name) {
    return folder.resolve(name.replace('/', '-') + ".log");
  }

  void stop(String name) throws InterruptedException {
    Process process = running.remove(name);
    process.destroy();
    assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).as(name).isTrue();
  }

  void stopAll() throws InterruptedException {
    for (String name : List.copyOf(running.keySet())) {
      stop(name);
    }
  }

  void kill(String name) {
    running.remove(name).destroyForcibly().onExit().join();
  }

  void awaitLog(String name, String words) {
    await().atMost(PATIENCE).until(() -> Files.readString(log(name)).contains(words));
  }

  /** Until the cluster is healthy, and consists of exactly the nodes that run. */
  void awaitHealthy() {
    await("a healthy cluster in " + folder)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .failFast("a node has ended", () -> !running.values().stream().allMatch(Process::isAlive))
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(this::report, now -> now.isHealthy() && now.nodes().size() == running.size());
  }

  private ClusterReport report() throws IOException, InterruptedException {
    return ClusterReport.at(ClientOptions.of(runningEndpoints()));
  }

  List<NodeStatus> statuses() throws IOException, InterruptedException {
    return report().nodes().stream().flatMap(node -> node.status().stream()).toList();
  }

  /** What a subcommand of {@code cluster} prints; fails unless it ends well. */
  String cluster(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--endpoints", endpoints()));
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    CommandLine line = new CommandLine(new ClusterVerb()).setOut(out).setErr(out);
    int exitCode = line.execute(all.toArray(String[]::new));
    assertThat(exitCode).as("%s: %s", all, said).isZero();
    return said.toString();
  }

  /** Runs a subcommand in a process of its own; fails unless it ends well. */
  void rialto(String... words) throws IOException, InterruptedException {
    run(new ArrayList<>(), words);
  }

  void rialtoOn(int host, String... words) throws IOException, InterruptedException {
    run(on(host), words);
  }

  private void run(List<String> command, String... words) throws IOException, InterruptedException {
    command.addAll(programs.verb(List.of(words)));
    Process process = launch(command, log("commands"));
    assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as("%s", Files.readString(log("commands"))).isZero();
  }

  @Override
  public void close() throws IOException {
    try (network;
        guardian) {
      List.copyOf(running.keySet()).forEach(this::kill);
    }
  }
}
