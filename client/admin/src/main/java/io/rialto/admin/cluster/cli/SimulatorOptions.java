package io.rialto.admin.cluster.cli;

import picocli.CommandLine.Option;

/** What the simulated quote server of a cluster of its own is like. */
public final class SimulatorOptions {

  @Option(
      names = "--delay-scale",
      paramLabel = "X",
      defaultValue = "1",
      description =
          "Multiply the quote simulator's delays by X: 1 matches the real quote server, 0"
              + " disables delays (default: ${DEFAULT-VALUE}).")
  private double delayScale;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description =
          "Random seed for simulated prices and delays, and for a generated workload"
              + " (default: ${DEFAULT-VALUE}).")
  private long seed;

  public double delayScale() {
    return delayScale;
  }

  public long seed() {
    return seed;
  }
}
