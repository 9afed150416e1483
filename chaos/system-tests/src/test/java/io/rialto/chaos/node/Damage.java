package io.rialto.chaos.node;

import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.proto.cluster.ScrubReply;
import io.rialto.proto.cluster.ScrubRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What tests that damage a node's files do to a cluster and ask of it. */
final class Damage {
  private Damage() {}

  /** Lays out a cluster that keeps its whole log. */
  static TrialCluster newCluster(int nodes) throws IOException {
    return newCluster(nodes, Integer.MAX_VALUE);
  }

  /** Lays out a cluster with tiny log segments, whose nodes may repair themselves often. */
  static TrialCluster newCluster(int nodes, int keptEntries) throws IOException {
    TrialCluster cluster =
        TrialCluster.create(
            "damage", nodes, "--log-segment-bytes=1024", "--log-entries-kept=" + keptEntries);
    for (String node : cluster.nodes()) {
      cluster.processes().setEnvironment(node, Map.of("RIALTO_REPAIRS_PER_DAY", "1000"));
    }
    return cluster;
  }

  static void snapshot(TrialCluster cluster, String node) {
    cluster.deposit(node);
    // A follower passes the leader's reply on before it has applied the deposit itself.
    cluster.assertNothingLost(node);
    soon().untilAsserted(cluster.node(node)::takeSnapshot);
  }

  static ScrubReply scrub(TrialCluster cluster, String node) {
    return soon()
        .until(
            () -> cluster.node(node).admin().scrub(ScrubRequest.getDefaultInstance()),
            Objects::nonNull);
  }

  /** The matching files of a node, oldest first. */
  static List<Path> files(TrialCluster cluster, String node, String glob) {
    Path data = cluster.directory().resolve(node);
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
  private static String problems(TrialCluster cluster, String node) {
    return cluster.node(node).status().getProblemsList().stream()
        .filter(problem -> Set.of("damaged", "rebuilding").contains(problem.getCause()))
        .map(problem -> problem.getCause() + ": " + problem.getDetail())
        .collect(Collectors.joining("\n"));
  }

  static void awaitProblem(TrialCluster cluster, String node, String text) {
    soon().until(() -> problems(cluster, node), said -> said.contains(text));
  }

  /** Waits until a node has no damage left, and holds what the others do. */
  static void awaitWhole(TrialCluster cluster, String node) {
    soon()
        .until(
            () -> {
              cluster.requireRunning(node);
              return cluster.node(node).status().getReady()
                  && problems(cluster, node).isEmpty()
                  && scrub(cluster, node).getDamageCount() == 0;
            });
    cluster.deposit(node);
    cluster.awaitSameHash();
    cluster.assertNothingLost(node);
    assertThat(files(cluster, node, "{before-repair,DAMAGED,REBUILDING}")).isEmpty();
  }
}
