package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.DistantMembers;
import io.rialto.admin.cluster.DistantMoves;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for verbs that wait for a node which somebody starts on another machine. */
final class NewcomerByHand {
  static final String HOW =
      "With --endpoints, NODE is a node id; the subcommand prints the command to run on"
          + " the new host and waits for that node to join.";

  @Mixin private NodesByHand byHand;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "With --endpoints: how long to wait for the new node (default: 600).")
  private int waitSeconds = 600;

  boolean isMeant() {
    return byHand.areMeant();
  }

  String words() {
    return byHand.words();
  }

  DistantMoves moves(PrintWriter progress) throws IOException {
    return new DistantMoves(
        byHand.loggedIn(),
        Duration.ofSeconds(Math.max(0, waitSeconds)),
        line -> ClusterChoice.say(progress, line));
  }

  DistantMembers members(PrintWriter progress) throws IOException, InterruptedException {
    return new DistantMembers(
        byHand.loggedIn(),
        Duration.ofSeconds(Math.max(0, waitSeconds)),
        line -> ClusterChoice.say(progress, line));
  }
}
