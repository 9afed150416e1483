package io.rialto.admin.cluster.cli;

import io.rialto.admin.helper.HelperVerb;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code cluster}: the parent of the verbs on a cluster of processes. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    description = "Starts, monitors, reconfigures and stops a cluster, and injects faults into it.",
    subcommands = {
      ClusterUpVerb.class,
      ClusterDownVerb.class,
      ClusterStatusVerb.class,
      ClusterKillVerb.class,
      ClusterPauseVerb.class,
      ClusterResumeVerb.class,
      ClusterRestartVerb.class,
      ClusterLeadVerb.class,
      ClusterSnapshotVerb.class,
      ClusterScrubVerb.class,
      ClusterUpgradeVerb.class,
      ClusterSymbolsVerb.class,
      ClusterRewindTimeVerb.class,
      ClusterAddVerb.class,
      ClusterRemoveVerb.class,
      ClusterReplaceVerb.class,
      ClusterMoveVerb.class,
      ClusterRecoverVerb.class,
      ClusterLogVerb.class,
      HelperVerb.class
    })
public final class ClusterVerb implements Runnable {

  @Spec private CommandSpec spec;

  /** With just that subcommand, which is quicker to build; with all if there is no such one. */
  public static CommandLine withOnly(String name) {
    for (Class<?> verb : ClusterVerb.class.getAnnotation(Command.class).subcommands()) {
      if (verb.getAnnotation(Command.class).name().equals(name)) {
        // Only the constructor applies a subcommand's model transformer.
        CommandLine only = new CommandLine(verb);
        return new CommandLine(CommandSpec.create().name("cluster")).addSubcommand(only);
      }
    }
    return new CommandLine(new ClusterVerb());
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "missing subcommand: up, down, status, kill, pause, resume, restart, lead,"
            + " snapshot, scrub, upgrade, symbols, rewind-time, add, remove, replace, move, recover"
            + " or log");
  }
}
