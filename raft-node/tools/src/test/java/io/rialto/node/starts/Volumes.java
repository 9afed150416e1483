package io.rialto.node.starts;

import static io.rialto.node.starts.Hosts.VOTERS;
import static io.rialto.node.starts.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.backup.BackupMain;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.starts.Hosts.Options;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.RemoveMemberRequest;
import io.rialto.proto.cluster.TransferLeadershipRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The data directories of clusters that have run on the same hosts, all with the default id. Each
 * has grown from n1 to four voters, and has removed n4 while that was down. They are made when
 * first needed, so the hosts must be idle then.
 */
final class Volumes {
  /** Which cluster a directory is from, and what that cluster has acknowledged. */
  enum Origin {
    REAL(10_000),
    HIGHER_TERM(20_000),
    LOWER_TERM(30_000),
    /** From a backup of the real cluster, and never started. */
    RESTORED(10_000);

    final long cents;

    Origin(long cents) {
      this.cents = cents;
    }
  }

  /** More than the elections of one test. */
  private static final int TERMS_APART = 5;

  final Hosts hosts = new Hosts();

  private final Path root;
  private final Map<Origin, Path> made = new EnumMap<>(Origin.class);
  private String restoredId;

  Volumes(Path root) {
    this.root = root;
  }

  /** As {@code restore} has printed it. */
  String restoredId() throws IOException {
    original(Origin.RESTORED);
    return restoredId;
  }

  Path copy(Origin origin, String id, Path to) throws IOException {
    Path from = original(origin).resolve(id);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(any -> !any.startsWith(from.resolve("native"))).toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
    return to;
  }

  private Path original(Origin origin) throws IOException {
    if (!made.containsKey(origin)) {
      Path directory = Files.createTempDirectory(root, origin.name());
      switch (origin) {
        case LOWER_TERM -> grow(origin, directory, 1);
        case REAL -> grow(origin, directory, 1 + TERMS_APART);
        case HIGHER_TERM -> grow(origin, directory, 1 + 2 * TERMS_APART);
        case RESTORED -> restore(directory);
      }
      made.put(origin, directory);
    }
    return made.get(origin);
  }

  private void grow(Origin origin, Path directory, long term) {
    hosts.start("n1", directory.resolve("n1"), Options.BOOTSTRAP_ALONE);
    hosts.awaitServing(List.of("n1"));
    join("n2", directory);
    // Before the other joins, so that the announced floors have this term.
    eventually().until(() -> hasTermOrElects(term));
    join("n3", directory);
    join("n4", directory);
    hosts.deposit("n1", origin.cents);
    hosts.stop(List.of("n4"));
    eventually().until(this::hasRemovedOrRemoves);
    if (origin == Origin.REAL) {
      tool("backup", directory.resolve("backup"), "--endpoints", hosts.endpoints());
    }
    hosts.stopAll();
  }

  private void join(String id, Path directory) {
    hosts.start(id, directory.resolve(id), Options.JOIN);
    hosts.awaitServing(List.of(id));
  }

  private boolean hasTermOrElects(long term) {
    NodeStatus leader = hosts.leader();
    if (leader.getTerm() < term) {
      String other = leader.getNodeId().equals("n1") ? "n2" : "n1";
      hosts
          .node(leader.getNodeId())
          .cluster()
          .transferLeadership(TransferLeadershipRequest.newBuilder().setNodeId(other).build());
    }
    return leader.getTerm() >= term;
  }

  private boolean hasRemovedOrRemoves() {
    NodeStatus leader = hosts.leader();
    if (leader.getMembersCount() > VOTERS.size()) {
      hosts
          .node(leader.getNodeId())
          .cluster()
          .removeMember(RemoveMemberRequest.newBuilder().setNodeId("n4").build());
    }
    return VOTERS.stream()
        .allMatch(id -> hosts.node(id).status().getMembersCount() == VOTERS.size());
  }

  private void restore(Path directory) throws IOException {
    String said = tool("restore", original(Origin.REAL).resolve("backup"), "--data", directory);
    restoredId =
        Pattern.compile("cluster id ([^\\s,]+)")
            .matcher(said)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
  }

  private static String tool(Object... arguments) {
    TestDisk.Said said = TestDisk.run(BackupMain.commandLine().getCommand(), arguments);
    assertThat(said.exitCode()).as(said.text()).isZero();
    return said.text();
  }

  /** The incarnation of a stopped node's data, and the request ids of the commands in its log. */
  static Set<String> holdings(Path directory, Path work) throws IOException {
    Set<String> held = new TreeSet<>();
    Optional<NodeDisk> disk =
        Files.exists(directory) ? NodeDisk.read(directory, work) : Optional.empty();
    if (disk.isPresent()) {
      held.add("incarnation " + disk.get().incarnation().id());
      disk.get()
          .history()
          .log()
          .forEach(
              0,
              disk.get().history().lastIndex(),
              stored ->
                  EntryText.parsed(stored).stream()
                      .flatMap(entry -> entry.getOperationsList().stream())
                      .forEach(
                          operation -> held.add(operation.getRequestCommand().getRequestId())));
    }
    return held;
  }
}
