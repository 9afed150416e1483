package io.rialto.chaos.bench.cli;

import io.rialto.chaos.bench.plan.BenchPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What measurements of a cluster with a state of some size take. */
@Command(
    exitCodeList = {
      "0:measured; no command was lost or duplicated, and the replicas are identical",
      "1:measured, but one of these checks failed",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchOptions {

  @Option(
      names = "--accounts",
      paramLabel = "N",
      defaultValue = "10000",
      description = "Number of accounts to create (default: ${DEFAULT-VALUE}).")
  private int accounts;

  @Option(
      names = "--heap",
      paramLabel = "MB",
      defaultValue = "256",
      description = "Java heap size of each node (default: ${DEFAULT-VALUE}).")
  private int heapMegabytes;

  @Option(
      names = "--warm-up",
      paramLabel = "N",
      defaultValue = "100000",
      description =
          "Minimum number of commands to run before measuring, regardless of --accounts"
              + " (default: ${DEFAULT-VALUE}).")
  private int warmUpCommands;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Commands per second of the sustained load (default: 1000 for snapshot, 250 for"
              + " restart, 200 for failover).")
  private Integer commandsPerSecond;

  @Option(names = "--keep", description = "Keep the cluster directory (data and logs).")
  private boolean keep;

  @Mixin private BenchConsole console;

  /** With the rate of the sustained load in commands a second, unless another one is asked for. */
  BenchPlan plan(int usualRate) {
    int rate = commandsPerSecond == null ? usualRate : commandsPerSecond;
    return new BenchPlan(accounts, heapMegabytes, warmUpCommands, rate, keep);
  }

  /** Runs it and prints its figures; returns the exit code. */
  int carryThrough(String name, BenchConsole.Bench bench) throws InterruptedException {
    String next = "./rialto bench " + name + " --accounts 100000, to see what grows";
    return console.carryThrough("bench " + name, next, bench);
  }
}
