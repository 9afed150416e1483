package io.rialto.node.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./rialto simulate}. */
@Command(
    name = "rialto simulate",
    mixinStandardHelpOptions = true,
    description =
        "Runs the deterministic simulation of everything above Ratis: clients, retries,"
            + " leader changes, restarts, snapshots and clocks, with the real state machine and"
            + " store. A run is exactly reproducible from its seed.",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:every guarantee held", "1:a guarantee was violated", "2:invalid options"})
final class SimulateMain implements Callable<Integer> {

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "Run only this seed and print its events.")
  private Long seed;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Number of seeds to run (default: ${DEFAULT-VALUE}).",
      defaultValue = "2000")
  private long seeds;

  @Option(
      names = "--first-seed",
      paramLabel = "S",
      description = "The first seed (default: ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private long firstSeed;

  @Option(
      names = "--planted-fault",
      paramLabel = "FAULT",
      description = "Inject a bug that the simulation must detect: ${COMPLETION-CANDIDATES}.",
      defaultValue = "NONE")
  private PlantedFault planted;

  @Override
  public Integer call() throws IOException {
    SequencerLog.mute();
    SeedRuns runs = new SeedRuns(Path.of(System.getProperty("java.io.tmpdir")), planted);
    try {
      if (seed != null) {
        Simulation.Outcome outcome = runs.run(seed, System.out::println);
        System.out.printf(
            "seed %d: every guarantee held; %d events, %d log entries, trace %016x%n",
            seed, outcome.events(), outcome.logIndex(), outcome.traceHash());
      } else {
        System.out.print(runs.runAll(firstSeed, seeds));
      }
      return 0;
    } catch (Violation violation) {
      System.err.println(violation.getMessage());
      return 1;
    }
  }

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new SimulateMain()).execute(arguments));
  }
}
