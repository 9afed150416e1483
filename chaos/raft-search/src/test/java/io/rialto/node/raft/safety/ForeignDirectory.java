package io.rialto.node.raft.safety;

import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.ratis.StoredReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * An episode: a voter starts on the directory that its id had in a trial cluster with the same
 * cluster id, and later gets its own back. The trial had two voters, so one vote would elect it.
 */
record ForeignDirectory(
    WholeCluster cluster, Operator operator, Schedule schedule, Clients clients) {
  private static final Duration STAY = ClusterSearch.ELECTION_TIMEOUT.multipliedBy(10);

  /** More than the cluster gains during the episode. */
  private static final int TERMS_AHEAD = 100;

  /** Needs at least two voters, and no procedure in progress. */
  void run(Random random) throws IOException {
    Trace trace = cluster.testbed.trace;
    List<WholeNode> voters = new ArrayList<>(cluster.voters());
    Collections.shuffle(voters, random);
    WholeNode member = voters.get(0);
    WholeNode stranger = cluster.stray(member.name, member.address, WholeNode.Role.LISTED);
    cluster.testbed.invariants.setForeign(stranger.id);
    // Half of the pairs. Drawing it would change the histories of the fixed seeds.
    boolean knowsItsAddress = member.name.compareTo(voters.get(1).name) < 0;
    fillFromTrial(
        stranger,
        voters.get(1).name,
        knowsItsAddress,
        random.nextBoolean() ? member.durable().term() + TERMS_AHEAD : 0);
    DurableState before = stranger.durable();

    trace.add(
        member
            + " is started on the directory of another cluster"
            + (knowsItsAddress ? ", which ran at other addresses" : ""));
    operator.putToSleep(member);
    List<String> options = new ArrayList<>(cluster.commandLine(stranger));
    if (random.nextBoolean()) {
      options.add("--bootstrap");
    }
    stranger.start(options);
    trace.require(
        schedule.runUntil(
            ClusterSearch.RECOVERY_WAIT,
            () -> (knowsItsAddress || stranger.raft().isPresent()) && namesTheCause(stranger)),
        () -> stranger + " does not say that its data is of another cluster");
    // Nodes that hear a leader refuse every candidate anyway.
    cluster.leader().ifPresent(Host::stop);
    schedule.addFaults(random.nextInt(4), random);
    schedule.runUntil(STAY, stranger::isReady);

    DurableState after = stranger.durable();
    trace.require(
        stranger.isUp() && !stranger.isReady(), () -> stranger + " does not stay up and unready");
    trace.require(after.equals(before), () -> stranger + " goes from " + before + " to " + after);
    trace.reach(RareState.FOREIGN_DIRECTORY);
    stranger.stop();
    operator.wake(member);
  }

  private boolean namesTheCause(WholeNode stranger) {
    return clients
        .status(stranger, 0)
        .filter(status -> status.toString().contains("another cluster"))
        .isPresent();
  }

  /**
   * @param knowsItsAddress whether the directory keeps the trial's address, so that the node waits
   *     as one that has moved. Otherwise it starts Ratis, as it does after a trial on the same
   *     host.
   * @param termMin 0 leaves the trial in its first term
   */
  private static void fillFromTrial(
      WholeNode stranger, String partner, boolean knowsItsAddress, long termMin)
      throws IOException {
    try (Testbed testbed = new Testbed(0, true)) {
      WholeCluster trial =
          new WholeCluster(testbed, 0, ClusterSearch.ELECTION_TIMEOUT, 4096, 20_000);
      for (String name : List.of(stranger.name, partner)) {
        trial.nodes.add(
            new WholeNode(trial, name, name, trial.newAddress(), WholeNode.Role.LISTED));
      }
      runBriefly(trial);
      if (termMin > 0) {
        for (WholeNode node : trial.nodes) {
          StoredReplica.writeTermWithoutVote(node.group(), termMin);
        }
        runBriefly(trial);
      }
      Path directory = trial.nodes.get(0).disk.directory();
      if (!knowsItsAddress) {
        Files.deleteIfExists(DataFile.ADDRESSES.in(directory));
        Files.deleteIfExists(DataFile.HAS_ADDRESSES.in(directory));
      }
      stranger.disk.replaceWith(directory);
    }
  }

  private static void runBriefly(WholeCluster trial) {
    trial.nodes.forEach(node -> node.start(List.of(trial.commandLine(node).get(0), "--bootstrap")));
    trial.testbed.trace.await(
        "the trial cluster has applied its first command",
        () -> trial.nodes.stream().allMatch(node -> node.isReady() && hasIncarnation(node)));
    trial.nodes.forEach(Host::kill);
  }

  private static boolean hasIncarnation(WholeNode node) {
    try (StateView view = node.raft().orElseThrow().machine().view()) {
      return ClusterLife.idIn(view) != 0;
    }
  }
}
