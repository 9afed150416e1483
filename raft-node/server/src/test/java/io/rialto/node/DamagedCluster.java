package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.rialto.proto.cluster.ScrubReply;
import io.rialto.proto.cluster.ScrubRequest;
import io.rialto.proto.cluster.TakeSnapshotRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** Node processes whose files a test damages. */
final class DamagedCluster implements AutoCloseable {
  final Path directory = NodeProcesses.directory("damage");
  final NodeProcesses nodes;
  private int deposits;

  DamagedCluster() throws IOException {
    this(Integer.MAX_VALUE);
  }

  DamagedCluster(int keptEntries) throws IOException {
    nodes =
        new NodeProcesses(
            directory,
            node -> Map.of("RIALTO_REPAIRS_PER_DAY", "1000"),
            "--log-segment-bytes=1024",
            "--log-entries-kept=" + keptEntries);
  }

  static ConditionFactory soon() {
    return await()
        .atMost(NodeProcesses.PATIENCE)
        .pollDelay(Duration.ZERO)
        .ignoreException(StatusRuntimeException.class);
  }

  void deposit(String node) {
    nodes.awaitAdded(node, "deposit-" + deposits++);
  }

  void assertNothingLost(String node) {
    assertThat(nodes.awaitCashCents(node)).isEqualTo(100L * deposits);
  }

  void snapshot(String node) {
    deposit(node);
    soon()
        .until(
            () ->
                nodes.ask(
                        node, calls -> calls.takeSnapshot(TakeSnapshotRequest.getDefaultInstance()))
                    != null);
  }

  ScrubReply scrub(String node) {
    return soon()
        .until(
            () -> nodes.ask(node, calls -> calls.scrub(ScrubRequest.getDefaultInstance())),
            Objects::nonNull);
  }

  void kill(String node) {
    nodes.process(node).destroyForcibly().onExit().join();
  }

  List<String> followers() {
    String leader = nodes.leader();
    return NodeProcesses.IDS.stream().filter(node -> !node.equals(leader)).toList();
  }

  /** The matching files of a node, oldest first. */
  List<Path> files(String node, String glob) {
    Path data = directory.resolve(node);
    PathMatcher matcher = data.getFileSystem().getPathMatcher("glob:" + glob);
    return soon()
        .ignoreException(UncheckedIOException.class)
        .until(
            () -> {
              try (Stream<Path> all = Files.walk(data)) {
                return all.filter(file -> matcher.matches(data.relativize(file)))
                    .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .toList();
              }
            },
            Objects::nonNull);
  }

  /** What a node's status says about damage and repair. */
  String problems(String node) {
    return nodes.status(node).getProblemsList().stream()
        .filter(problem -> Set.of("damaged", "rebuilding").contains(problem.getCause()))
        .map(problem -> problem.getCause() + ": " + problem.getDetail())
        .collect(Collectors.joining("\n"));
  }

  void awaitProblem(String node, String text) {
    soon().until(() -> problems(node), said -> said.contains(text));
  }

  /** Waits until a node has no damage left, and holds what the others do. */
  void awaitWhole(String node) {
    soon()
        .until(
            () -> {
              nodes.requireRunning(node);
              return nodes.status(node).getReady()
                  && problems(node).isEmpty()
                  && scrub(node).getDamageCount() == 0;
            });
    deposit(node);
    nodes.awaitSameHash();
    assertNothingLost(node);
    assertThat(files(node, "{before-repair,DAMAGED,REBUILDING}")).isEmpty();
  }

  String log(String node) throws IOException {
    return Files.readString(nodes.log(node), StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
