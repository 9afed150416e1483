package io.rialto.node.main;

import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.application.Application;
import io.rialto.node.plugged.CustomApplication;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.trading.TradingApplication;
import picocli.CommandLine.Option;

/** Which state machine a program of the node works with. */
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
    CustomApplication.logNoFailedRules();
  }

  /** Loads it; throws {@link IllegalArgumentException} with a message fit for users. */
  public Application application() {
    return named == null
        ? new TradingApplication(HostedTrading.forThisHeap())
        : new CustomApplication(Plugged.of(MachineJar.load(named)));
  }

  /** The same for a program that serves no clients. */
  public HostedMachine blueprint() {
    return application().stateMachine();
  }
}
