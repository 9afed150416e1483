package io.rialto.chaos.check;

import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.ReadOnly;
import io.rialto.client.cli.Reason;
import io.rialto.machine.plugin.MachineJar;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code check}. */
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeOnExecutionException = CheckVerb.UNKNOWN,
    description = {
      "Checks the recorded history of a run against its audit logs. Verifies that no"
          + " command was lost, duplicated or reordered, and that every reply, read and"
          + " balance follows from the log.",
      "Needs about 1.3 KB of memory per operation. Does not need a cluster."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:pass",
      "1:fail: violations were found",
      "2:invalid options, or no readable history",
      "3:unknown: no violation was found, but the check is incomplete or the coverage has a gap; this is not a pass"
    })
@ReadOnly
public final class CheckVerb implements Callable<Integer> {

  private static final int PASSED = 0;
  private static final int FAILED = 1;
  private static final int UNREADABLE = 2;
  static final int UNKNOWN = 3;

  /** What a run calls its history. */
  private static final List<String> NAMES = List.of("history.jsonl.gz", "history.jsonl");

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "HISTORY",
      description = "A history file in JSON Lines format, or a run directory that contains one.")
  private Path history;

  @Mixin private MachineChoice machine;

  @Mixin private GapOptions gaps;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    try {
      Optional<MachineJar> jar = machine.jar();
      AllowedGaps allowed = gaps.allowed();
      allowed.requireKnown(jar.map(MachineJar::contract));
      CheckOutcome outcome = HistoryCheck.check(file(), jar).requiringCoverage(allowed);
      out.print(json ? CheckText.json(outcome) + System.lineSeparator() : CheckText.text(outcome));
      out.flush();
      return switch (outcome.judgement()) {
        case PASS -> PASSED;
        case FAIL -> FAILED;
        case UNKNOWN -> UNKNOWN;
      };
    } catch (IOException e) {
      spec.commandLine().getErr().println("check: " + Reason.of(e));
      return UNREADABLE;
    } catch (IllegalArgumentException e) {
      spec.commandLine().getErr().println("check: " + e.getMessage());
      return UNREADABLE;
    } catch (OutOfMemoryError full) {
      spec.commandLine().getErr().println("check: the history does not fit into memory: " + full);
      return UNKNOWN;
    }
  }

  private Path file() {
    return NAMES.stream().map(history::resolve).filter(Files::exists).findFirst().orElse(history);
  }
}
