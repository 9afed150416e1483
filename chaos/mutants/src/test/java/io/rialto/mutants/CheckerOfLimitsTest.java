package io.rialto.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.audit.AuditReplay;
import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.chaos.check.CheckOutcome;
import io.rialto.chaos.check.CheckText;
import io.rialto.chaos.check.Judgement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checker against the state machine in storage format 10: position limits and take-backs. */
class CheckerOfLimitsTest {
  private static final int SEEDS = Integer.getInteger("checker.seeds", 3);
  private static final List<Integer> BOUNDS = List.of(AuditReplay.SETTLED_PER_ENTRY_MAX, 1, 3);
  private static final String REFUSED_ORDER = "reason=POSITION_LIMIT";
  private static final String TAKEN_BACK = "status=taken-back";
  private static final List<String> WANTED =
      List.of(
          REFUSED_ORDER,
          TAKEN_BACK,
          "needs starting cash",
          "no completed deposit",
          "a reset of the account has");

  @TempDir Path folder;

  @Test
  void seededLogsPassAndDamagedOnesFail() throws IOException {
    List<SeededRun> runs = new ArrayList<>();
    for (int seed = 0; seed < SEEDS || (seed < 40 && !haveAllWanted(runs)); seed++) {
      SeededRun run = new SeededRun(seed, BOUNDS.get(seed % BOUNDS.size()), true, 1, 2, 3);
      CheckOutcome outcome = run.check(folder, run.records, run.auditLog);
      assertThat(outcome.judgement())
          .as("seed %d: %s", seed, CheckText.text(outcome))
          .isEqualTo(Judgement.PASS);
      runs.add(run);
    }
    assertThat(haveAllWanted(runs)).isTrue();

    requireFound(runs, REFUSED_ORDER, REFUSED_ORDER, "reason=SHARES_LIMIT");
    requireFound(runs, TAKEN_BACK, "(" + TAKEN_BACK + ".*\n.*<funds>)", "$19");
    requireFound(runs, TAKEN_BACK, "(?m)^.*" + TAKEN_BACK + ".*\n.*\n", "$0$0");
  }

  private static boolean haveAllWanted(List<SeededRun> runs) {
    return WANTED.stream()
        .allMatch(text -> runs.stream().anyMatch(run -> run.auditLog.contains(text)));
  }

  /** Damages the first log that has this text. */
  private void requireFound(List<SeededRun> runs, String text, String pattern, String replacement)
      throws IOException {
    SeededRun run =
        runs.stream().filter(each -> each.auditLog.contains(text)).findFirst().orElseThrow();
    CheckOutcome outcome =
        run.check(folder, run.records, run.auditLog.replaceFirst(pattern, replacement));
    assertThat(outcome.findings().count(Kind.EVENT)).as(CheckText.text(outcome)).isPositive();
  }
}
