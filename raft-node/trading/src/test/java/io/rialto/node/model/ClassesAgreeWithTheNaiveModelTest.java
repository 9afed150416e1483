package io.rialto.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.proto.calls.AccountActivity;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Trade counts, resets between closings and stocks that nobody holds, across the upgrade to storage
 * format 10 and with a replica that restarts all the time.
 */
class ClassesAgreeWithTheNaiveModelTest {
  private static final int SEEDS = 3;
  private static final List<Integer> STEPS_PER_ENTRY = List.of(1_000, 1, 3);
  private final Set<String> met = new TreeSet<>();

  @Test
  void randomLogsAgreeAndReachTheRareStates() {
    List<String> wanted =
        List.of(
            "unknown count",
            "trades after a reset",
            "reset between closings",
            "split with a warning");
    // Any change of a rule shifts the logs, and with them the seed that has a rare case.
    for (int seed = 0; seed < SEEDS || (seed < 100 && !met.containsAll(wanted)); seed++) {
      run(seed);
    }
    assertThat(met).containsAll(wanted);
  }

  @Test
  @Tag("full")
  @Tag("extended")
  void manyMoreLogsAgree() {
    for (int seed = SEEDS; seed < Integer.getInteger("class.seeds", 30); seed++) {
      run(seed);
    }
    assertThat(met).contains("trades after a reset");
  }

  private void run(int seed) {
    int steps = STEPS_PER_ENTRY.get(seed % STEPS_PER_ENTRY.size());
    SideBySide both =
        new SideBySide(new MachineLimits(5, 24, 10_000, 2, seed % 2 * 65_536L, steps));
    RandomContestLog log = new RandomContestLog(seed, both, 10);
    for (int index = 1; index <= RandomGroupLog.ENTRIES; index++) {
      try {
        step(both, log);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ", entry " + index + ": " + e.getMessage(), e);
      }
    }
    both.closings().checkAll();
    both.checkAccounts();
    both.checkRows();
  }

  private void step(SideBySide both, RandomContestLog log) {
    Entry entry = log.next();
    log.applied(both.apply(entry));
    both.portfolios();
    both.closings().newest();
    note("split with a warning", both.actions().stream().anyMatch(a -> a.hasBoughtAfterMove()));
    for (AccountActivity account : both.activity()) {
      note("unknown count", !account.hasTrades() && account.getLastTradeMillis() > 0);
      note(
          "trades after a reset",
          account.getResetMillis() > 0 && account.hasTrades() && account.getTrades() > 0);
      if (account.getResetMillis() > 0) {
        note("reset between closings", both.closings().checkValues(account.getUser()));
      }
    }
  }

  private void note(String state, boolean isMet) {
    if (isMet) {
      met.add(state);
    }
  }
}
