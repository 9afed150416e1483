package io.rialto.admin.cluster;

import io.rialto.proto.quotes.SpeedPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a new cluster is to be.
 *
 * @param directory where its files and logs are kept
 * @param data below which its members keep their data
 * @param nodes how many
 * @param delayScale by which the simulated quote server's delays are multiplied; 0 for none
 * @param seed of the simulated quote server
 * @param guarded whether its processes must end with the one that started them
 * @param nodeRuntime how the nodes run
 * @param quotePolicy how many hits the quote proxy makes to be quick
 * @param secure whether its ports speak no plain text
 * @param machine the jar of its machine; empty for trading
 */
public record ClusterPlan(
    Path directory,
    Path data,
    int nodes,
    double delayScale,
    long seed,
    boolean guarded,
    NodeRuntime nodeRuntime,
    SpeedPolicy quotePolicy,
    boolean secure,
    Optional<Path> machine) {

  /** With the runtime that suits: what ends with its starter runs for minutes. */
  public ClusterPlan(
      Path directory, Path data, int nodes, double delayScale, long seed, boolean guarded) {
    this(
        directory,
        data,
        nodes,
        delayScale,
        seed,
        guarded,
        guarded ? NodeRuntime.ofMinutes(List.of()) : NodeRuntime.lasting());
  }

  /** With a quote proxy that is thrifty, as it is unless it is told otherwise. */
  public ClusterPlan(
      Path directory,
      Path data,
      int nodes,
      double delayScale,
      long seed,
      boolean guarded,
      NodeRuntime nodeRuntime) {
    this(
        directory,
        data,
        nodes,
        delayScale,
        seed,
        guarded,
        nodeRuntime,
        SpeedPolicy.THRIFTY,
        false,
        Optional.empty());
  }

  public ClusterPlan withQuotePolicy(SpeedPolicy policy) {
    return new ClusterPlan(
        directory, data, nodes, delayScale, seed, guarded, nodeRuntime, policy, secure, machine);
  }

  /** With certificates of its own, beside its other files. */
  public ClusterPlan withTls(boolean wanted) {
    return new ClusterPlan(
        directory,
        data,
        nodes,
        delayScale,
        seed,
        guarded,
        nodeRuntime,
        quotePolicy,
        wanted,
        machine);
  }

  public ClusterPlan withMachine(Optional<Path> jar) {
    return new ClusterPlan(
        directory, data, nodes, delayScale, seed, guarded, nodeRuntime, quotePolicy, secure, jar);
  }

  /** With C1 alone where the host has few cores. Not for benchmarks. */
  public ClusterPlan preferringC1() {
    NodeRuntime runtime = nodeRuntime.withC1(true);
    return new ClusterPlan(
        directory, data, nodes, delayScale, seed, guarded, runtime, quotePolicy, secure, machine);
  }

  public ClusterPlan {
    if (nodes < 1 || nodes > ClusterLimits.NODES_MAX) {
      throw new IllegalArgumentException(
          "a cluster has 1 to " + ClusterLimits.NODES_MAX + " nodes, not " + nodes);
    }
    if (!(delayScale >= 0) || Double.isInfinite(delayScale)) {
      throw new IllegalArgumentException("delay scale " + delayScale + " is not a number from 0");
    }
    directory = directory.toAbsolutePath().normalize();
    data = data.toAbsolutePath().normalize();
  }

  /** For clusters that cannot go on without the program that starts them. */
  public void requireGuarded() {
    if (!guarded) {
      throw new IllegalArgumentException(
          "a cluster whose network is made by this program must end with it");
    }
  }

  /** What a killed restore has left is neither an empty directory nor a cluster's data. */
  void refuseUnfinishedRestore() throws ClusterException {
    String[] unfinished = data.toFile().list((folder, name) -> name.startsWith(".restore-"));
    if (unfinished != null && unfinished.length > 0) {
      throw new ClusterException(
          "a restore into "
              + data
              + " has not finished. If none is running, restore again into an empty directory");
    }
    String[] recovering = data.toFile().list((folder, name) -> name.startsWith(".recover-"));
    if (recovering != null && recovering.length > 0) {
      throw new ClusterException(
          "a recovery into "
              + data
              + " has not finished. If none is running, recover again into a new directory");
    }
  }

  /** A cluster replaces these files in its directory, which may be anybody's. */
  void refuseForeignFiles() throws IOException {
    refuseUnless(ProcessLedger.NAME, "\"bootstrapped\"");
    refuseUnless("helper.json", "\"helper\"");
  }

  private void refuseUnless(String name, String ownKey) throws IOException {
    Path file = directory.resolve(name);
    String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    if (!text.isEmpty() && !text.contains(ownKey)) {
      throw new ClusterException(
          file + " is not Rialto's, and a cluster would replace it: choose another directory");
    }
  }

  /** Another cluster's data must not be taken for this one's. */
  public void refuseForeignData() throws ClusterException {
    refuseUnfinishedRestore();
    if (Files.exists(ClusterLayout.nodeData(data, "n1"))) {
      throw new ClusterException(
          data
              + " holds the data of another cluster: name that cluster's directory with --cluster,"
              + " or another --data");
    }
  }
}
