package io.rialto.chaos.bench;

import io.rialto.admin.cluster.Folders;
import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.bench.plan.LoadCommands;
import io.rialto.chaos.cluster.NoopCluster;
import io.rialto.chaos.cluster.NoopCluster.Replicated;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.SessionCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the engine alone can do with the entries of a load: as many nodes with the same settings
 * that do nothing with them, and a client that does nothing but keep entries under way.
 *
 * @param entryBytes of each entry
 */
public record NoopCeiling(
    double commandsPerSecond, double entriesPerSecond, int commandsPerEntry, int entryBytes) {

  /** An upper bound: the load keeps no more in flight than a node does. */
  private static final int ENTRIES_IN_FLIGHT = 16;

  /** Measures it, for as long as the load was measured, with as many commands an entry. */
  public static NoopCeiling of(LoadOutcome load, Programs programs, ProgressScreen screen)
      throws IOException, InterruptedException {
    LoadPlan plan = load.plan();
    int commands = (int) Math.max(1, Math.round(load.window().commandsPerEntry()));
    byte[] bytes = entry(sample(plan, commands), commands).toByteArray();
    Path folder = Files.createTempDirectory("rialto-noop-");
    try {
      Path entry = Files.write(folder.resolve("entry"), bytes);
      Replicated replicated = replicate(folder, entry, plan, programs, screen);
      double entriesPerSecond = replicated.entries() * 1e9 / replicated.nanos();
      return new NoopCeiling(entriesPerSecond * commands, entriesPerSecond, commands, bytes.length);
    } finally {
      Folders.delete(folder);
    }
  }

  private static List<Command> sample(LoadPlan plan, int count) {
    return plan.extras().commands() == LoadCommands.WORKLOAD
        ? new CommandRounds(plan).of(0)
        : Stream.generate(new TradingRequests(plan, 0)::command).limit(count).toList();
  }

  private static Replicated replicate(
      Path folder, Path entry, LoadPlan plan, Programs programs, ProgressScreen screen)
      throws IOException, InterruptedException {
    NodeRuntime runtime = new NodeRuntime(plan.heapMegabytes(), false, List.of());
    try (NoopCluster cluster = new NoopCluster(folder, plan.nodes(), runtime, programs)) {
      screen.event("the same entries on nodes that do nothing with them");
      cluster.start();
      return cluster.load(entry, ENTRIES_IN_FLIGHT, plan.warmUp(), plan.window());
    }
  }

  private static LogEntry entry(List<Command> commands, int count) {
    LogEntry.Builder entry =
        LogEntry.newBuilder()
            .setFormatVersion(1)
            .setServer("n1")
            .setStampMillis(System.currentTimeMillis());
    for (int sequence = 1; sequence <= count; sequence++) {
      entry.addOperations(
          LoggedOperation.newBuilder()
              .setSessionCommand(
                  SessionCommand.newBuilder()
                      .setSession(1)
                      .setSequence(sequence)
                      .setLowestUnanswered(1)
                      .setPredecessor(sequence - 1L)
                      .setCommand(commands.get(sequence % commands.size()))));
    }
    return entry.build();
  }
}
