package io.rialto.chaos.bench.cli;

import io.rialto.chaos.bench.LocksBench;
import io.rialto.chaos.bench.LocksOutcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench locks}. */
@Command(
    name = "locks",
    description = {
      "Measures the hand-overs of one lock among eight contenders, on a temporary three-node"
          + " cluster of the example lock service. Then measures the leader's heap and threads"
          + " while 1,000 clients wait.",
      "Stops all processes that it started before it exits."
    },
    exitCodeList = {
      "0:measured; the lock had one holder at a time, and the fencing tokens grew",
      "1:measured, but one of these checks failed",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchLocksVerb extends BenchSubcommand {

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "30",
      description =
          "Duration of the measurement in seconds, up to 1200 (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      defaultValue = "75",
      description = "Duration of the warm-up in seconds, up to 1200 (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(
      names = "--compare",
      paramLabel = "etcd",
      description = "Also measure the lock service of the etcd on the PATH.")
  private String peer;

  @Mixin private BenchConsole console;

  @Override
  public Integer call() throws InterruptedException {
    return console.carryThrough(
        "bench locks",
        "./rialto chaos --machine locks, to check the locks under faults",
        (programs, screen) -> {
          if (peer != null && !peer.equals("etcd")) {
            throw new IllegalArgumentException("--compare must be etcd, not " + peer);
          }
          LocksOutcome outcome =
              new LocksBench(warmUpSeconds, seconds, peer != null).run(programs, screen);
          return new BenchConsole.Figures(outcome.json(), outcome.text(), outcome.holds());
        });
  }
}
