package io.rialto.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.Order;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Storage format 8 and the upgrade to it, with a replica that restarts all the time. */
class ContestsAgreeWithTheNaiveModelTest {
  private static final List<Integer> SEEDS = List.of(1, 3, 4, 23);
  private static final List<Integer> STEPS_PER_ENTRY = List.of(1_000, 2, 5, 1_000, 1);
  private final Set<String> met = new TreeSet<>();

  @Test
  void randomLogsAgreeAndReachTheRareStates() {
    List<String> wanted =
        List.of(
            "CONTEST_NOT_OPEN",
            "CONTEST_CLOSED",
            "CLOSE_IN_THE_PAST",
            "CLOSE_BEFORE_OPEN",
            "NO_SUCH_CLOSING",
            "PRICE_NOT_NEEDED",
            "UNKNOWN_SYMBOL",
            "STALE_PRICE",
            "expired CONTEST_CLOSED",
            "next-price expired CONTEST_CLOSED",
            "firm fill",
            "fill after the close",
            "fill at an outdated price",
            "other spelling",
            "cluster @schedule",
            "cluster @valuation",
            "cluster bob",
            "warning unpriced",
            "warning halted",
            "warning dropped",
            "warning stale",
            "final fetched",
            "final fetched from after its time",
            "final decided",
            "final waiting SYMBOL_HALTED",
            "final waiting SPLIT",
            "final waiting UNKNOWN_SYMBOL",
            "final waiting STALE_PRICE",
            "daily fetched",
            "daily latest",
            "cash moves while valuing",
            "account opened too late",
            "reopened",
            "withdrawn while pricing",
            "withdrawn by a rewind");
    SEEDS.forEach(this::run);
    // Any change of a rule shifts the logs, and with them the seed that has a rare case.
    for (int seed = 0; seed < 50 && !met.containsAll(wanted); seed++) {
      run(seed);
    }
    assertThat(met).containsAll(wanted);
  }

  @Test
  @Tag("full")
  @Tag("extended")
  void manyMoreLogsAgree() {
    for (int seed = Integer.getInteger("contest.firstSeed", 0);
        seed < Integer.getInteger("contest.seeds", 100);
        seed++) {
      run(seed);
    }
    assertThat(met)
        .contains(
            "withdrawn while valuing",
            "withdrawn while stored",
            "daily latest SYMBOL_HALTED",
            "daily latest UNKNOWN_SYMBOL",
            "daily latest SPLIT",
            "final decided SYMBOL_HALTED");
  }

  private void run(int seed) {
    int steps = STEPS_PER_ENTRY.get(seed % STEPS_PER_ENTRY.size());
    SideBySide both =
        new SideBySide(new MachineLimits(5, 24, 10_000, 2, seed % 3 * 65_536L, steps));
    RandomContestLog log = new RandomContestLog(seed, both);
    for (int index = 1; index <= RandomGroupLog.ENTRIES; index++) {
      try {
        step(both, log);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ", entry " + index + ": " + e.getMessage(), e);
      }
    }
    both.portfolios().forEach(each -> both.closings().checkAll(each.getUser()));
    both.checkAccounts();
    both.checkConservation();
    both.checkRows();
  }

  private void step(SideBySide both, RandomContestLog log) {
    Closing before = both.closings().model().newest();
    Entry entry = log.next();
    EntryResult result = both.apply(entry);
    log.applied(result);
    both.portfolios();
    both.checkSummaries();
    met.addAll(both.met());
    for (int place = 0; place < entry.operations().size(); place++) {
      noteReply(entry.operations().get(place), result.results().get(place).reply());
    }
    ClosingPage page = both.closings().newest();
    Closing after = page.getClosing();
    both.lastEvents().forEach(event -> noteEvent(event, before, after));
    page.getPricesList().forEach(price -> notePrice(price, after));
    note("account opened too late", after.getUnrankedAccounts() > 0);
    note(
        "reopened",
        before.getFinal() && !after.getFinal() && before.getNumber() == after.getNumber());
    if (before.getNumber() > 0
        && both.closings().model().all.stream()
            .noneMatch(each -> each.number == before.getNumber())) {
      met.add("withdrawn while " + before.getStatus());
      note("withdrawn by a rewind", entry.facts().contains(new LogClock.RewindRequest()));
    }
  }

  private void noteReply(Operation operation, Reply reply) {
    if (reply.body() instanceof CallReply call) {
      met.add(call.reason());
    } else if (operation instanceof Operation.RequestCommand request
        && request.command() instanceof Command command
        && command.kind() == CommandKind.SELL) {
      note(
          "other spelling",
          reply.outcome() == Outcome.OK && !Figures.in(reply).symbol().equals(command.symbol()));
    }
  }

  private void noteEvent(AuditEvent event, Closing before, Closing after) {
    met.add(event.user());
    note(
        "cash moves while valuing",
        event instanceof AuditEvent.AccountTransaction
            && before.getStatus().equals("valuing")
            && after.getStatus().equals("valuing"));
    if (event instanceof AuditEvent.OrderChange change) {
      Order order = change.order();
      met.add(
          (order.getNextPrice() ? "next-price " : "")
              + order.getStatus()
              + " "
              + order.getReason());
      note(
          "firm fill",
          LongStream.of(order.getCancelRequestedMillis(), order.getExpiresMillis())
              .anyMatch(end -> end > 0 && end < order.getFillPriceTimeMillis()));
      note(
          "fill after the close",
          order.getFillPriceTimeMillis() > 0
              && before.getFinal()
              && order.getEndedMillis() > before.getTimeMillis());
    }
  }

  private void notePrice(ClosingPrice price, Closing closing) {
    if (closing.getStatus().equals("stored")) {
      return;
    }
    String state = (closing.getFinal() ? "final " : "daily ") + price.getStatus();
    met.add(state);
    met.add(state + " " + price.getProblem());
    note(state + " from after its time", price.getPriceTimeMillis() > closing.getTimeMillis());
  }

  private void note(String state, boolean isMet) {
    if (isMet) {
      met.add(state);
    }
  }
}
