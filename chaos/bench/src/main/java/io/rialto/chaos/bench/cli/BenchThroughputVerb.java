package io.rialto.chaos.bench.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code bench throughput}. */
@Command(
    name = "throughput",
    description = {
      "Measures throughput on a temporary cluster. Keeps --in-flight commands in flight and,"
          + " after a warm-up, reports throughput, latency and CPU time. Sends the real"
          + " workloads' mix, orders or transfers.",
      "Stops all processes that it started before it exits."
    })
final class BenchThroughputVerb extends BenchSubcommand {

  @Mixin private LoadOptions options;

  @Override
  public Integer call() throws InterruptedException {
    return options.carryThrough(
        "throughput", 0, "./rialto bench latency --rate 10000, to see how long a command takes");
  }
}
