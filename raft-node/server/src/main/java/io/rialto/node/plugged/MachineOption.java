package io.rialto.node.plugged;

import io.rialto.logging.Logging;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.trading.HostedTrading;
import picocli.CommandLine.Option;

/** Which machine a program of the node works with. */
public final class MachineOption {

  @Option(
      names = "--machine",
      paramLabel = "JAR",
      description =
          "A custom state machine to use instead of trading: the path of its jar, or"
              + " bookstore or locks.")
  private String named;

  /**
   * For a program that only replays, before its first entry: a rule's exception is not logged,
   * since the nodes did that when they rejected the command.
   */
  public static void replayQuietly() {
    Logging.logOnlyErrorsOf(ServiceCallGuard.class);
  }

  /** Loads it; throws {@link IllegalArgumentException} with a message fit for users. */
  public HostedMachine blueprint() {
    return named == null ? HostedTrading.forThisHeap() : Plugged.of(MachineJar.load(named));
  }
}
