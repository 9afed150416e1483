package io.rialto.chaos.run;

import io.rialto.chaos.check.AllowedGaps;
import io.rialto.chaos.cluster.ClusterKind;
import io.rialto.machine.plugin.MachineJar;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * What a run is to do.
 *
 * @param seconds how long the workload runs while things are broken; what is broken last is mended
 *     after that
 * @param directory where history, audit logs, logs and report are written; must not exist yet
 * @param keep whether the nodes' data are kept too
 * @param machine whose model says what is sent and what is right; empty for trading
 * @param quota with one, the run ends as soon as it is met, and {@code seconds} is only its limit
 * @param allowedGaps the gaps in the coverage despite which the run can pass
 */
public record ChaosPlan(
    Scenario scenario,
    int seconds,
    long seed,
    ClusterKind cluster,
    int nodes,
    Path directory,
    boolean keep,
    Optional<MachineJar> machine,
    Optional<Quota> quota,
    AllowedGaps allowedGaps) {

  /** Of a run that must cover everything. */
  public ChaosPlan(
      Scenario scenario,
      int seconds,
      long seed,
      ClusterKind cluster,
      int nodes,
      Path directory,
      boolean keep,
      Optional<MachineJar> machine,
      Optional<Quota> quota) {
    this(
        scenario, seconds, seed, cluster, nodes, directory, keep, machine, quota, AllowedGaps.NONE);
  }

  /** Of trading. */
  public ChaosPlan(
      Scenario scenario,
      int seconds,
      long seed,
      ClusterKind cluster,
      int nodes,
      Path directory,
      boolean keep) {
    this(
        scenario,
        seconds,
        seed,
        cluster,
        nodes,
        directory,
        keep,
        Optional.empty(),
        Optional.empty());
  }

  public ChaosPlan {
    require(seconds, "seconds", RunLimits.SECONDS_MIN, RunLimits.SECONDS_MAX);
    require(nodes, "nodes", RunLimits.NODES_MIN, RunLimits.NODES_MAX);
    if (scenario.hasHttpPrices() && (cluster != ClusterKind.PROCESSES || machine.isPresent())) {
      throw new IllegalArgumentException(
          scenario.word() + " needs --cluster processes, and no --machine");
    }
    if (scenario.hasArchive() && cluster != ClusterKind.PROCESSES) {
      throw new IllegalArgumentException(scenario.word() + " needs --cluster processes");
    }
    machine.ifPresent(MachineJar::newModel);
    allowedGaps.requireKnown(machine.map(MachineJar::contract));
    directory = directory.toAbsolutePath().normalize();
  }

  private static void require(int value, String name, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(name + " " + value + " is not " + least + " to " + most);
    }
  }

  /** Beside the {@link #nodes}. Namespaces and containers are laid out for a fixed set of nodes. */
  int readReplicas() {
    return scenario.hasReadReplica() && cluster == ClusterKind.PROCESSES ? 1 : 0;
  }

  /** Odd seeds have authentication, under which accounts without a user are not ranked. */
  boolean hasContest() {
    return scenario == Scenario.LEADER_KILLED && machine.isEmpty() && seed % 2 == 0;
  }

  /** The work without which the run does not pass. */
  Quota required() {
    return quota.orElseGet(() -> Quota.ofSeconds(seconds, scenario));
  }

  int commandsPerSecond() {
    return quota.isPresent()
        ? RunLimits.COMMANDS_PER_SECOND_WITH_QUOTA
        : RunLimits.COMMANDS_PER_SECOND;
  }

  /** The command that does it again. */
  public String command() {
    StringBuilder command = new StringBuilder("./rialto chaos");
    if (scenario != Scenario.EVERYTHING) {
      command.append(" --scenario ").append(scenario.word());
    }
    command.append(" --seconds ").append(seconds).append(" --seed ").append(seed);
    if (cluster != ClusterKind.PROCESSES) {
      command.append(" --cluster ").append(cluster.name().toLowerCase(Locale.ROOT));
    }
    if (nodes != RunLimits.NODES_MIN) {
      command.append(" --nodes ").append(nodes);
    }
    machine.ifPresent(jar -> command.append(" --machine ").append(jar.path()));
    allowedGaps.names().forEach(name -> command.append(" --allow-gap ").append(name));
    if (allowedGaps.isAll()) {
      command.append(" --no-require-coverage");
    }
    return command.toString();
  }
}
