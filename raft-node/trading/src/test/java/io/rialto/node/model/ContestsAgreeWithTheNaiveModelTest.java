package io.rialto.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.RankingPage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Storage formats 8 and 9 and the upgrades to them, with a replica that restarts all the time. */
class ContestsAgreeWithTheNaiveModelTest {
  private static final List<Integer> SEEDS = List.of(4, 23, 47, 59, 63);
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
            "withdrawn by a rewind",
            "NOT_FINAL_YET",
            "NOTHING_TO_ACCEPT",
            "NOT_IN_CLOSING",
            "ACCOUNTS_CHANGED",
            "FINAL_PRICE_KNOWN",
            "upgrade while final pricing",
            "upgrade while final stored",
            "format 9 fetched",
            "format 9 fetched from after its time",
            "format 9 waiting AFTER_CLOSE",
            "format 9 decided OLDER_THAN_FILL",
            "format 9 waiting SYMBOL_HALTED",
            "format 9 waiting UNKNOWN_SYMBOL",
            "format 9 waiting STALE_PRICE",
            "accepted previous",
            "accepted later",
            "1 typed while pricing",
            "2 typed while stored",
            "left out",
            "put back",
            "left out without holdings",
            "holdings recovered",
            "reopened after a correction",
            "stored warning stale",
            "stored warning split",
            "stored warning unconfirmed",
            "stored warning decided",
            "market closed",
            "older baseline");
    SEEDS.forEach(this::run);
    // Any change of a rule shifts the logs, and with them the seed that has a rare case.
    for (int seed = 0; seed < 100 && !met.containsAll(wanted); seed++) {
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
            "final decided SYMBOL_HALTED",
            "upgrade while daily pricing",
            "upgrade while final valuing",
            "format 9 waiting SPLIT",
            "put back without holdings");
  }

  private void run(int seed) {
    int steps = STEPS_PER_ENTRY.get(seed % STEPS_PER_ENTRY.size());
    SideBySide both =
        new SideBySide(new MachineLimits(5, 24, 10_000, 2, seed % 3 * 65_536L, steps));
    RandomContestLog log = new RandomContestLog(seed, both, 9);
    for (int index = 1; index <= RandomGroupLog.ENTRIES; index++) {
      try {
        step(both, log);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ", entry " + index + ": " + e.getMessage(), e);
      }
    }
    both.closings().checkAll();
    both.users().forEach(both.closings()::checkValues);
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
    note("account opened too late", after.getUnrankedAccounts() > 0 && after.getCorrections() == 0);
    note("upgrade while " + RandomContestLog.stateOf(before), entry.rowForm() == 9);
    if (after.getStatus().equals("stored") && !after.equals(before)) {
      both.users().forEach(both.closings()::checkValues);
      noteRanking(both.closings().model());
    }
    if (before.getNumber() == after.getNumber() && before.getStatus().equals("stored")) {
      noteCorrections(before, after);
    }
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
      if (reply.outcome() == Outcome.OK
          && operation instanceof Operation.RequestCommand request
          && request.command() instanceof Call sent
          && sent.type().endsWith(".CorrectRankingRequest")) {
        CorrectRankingRequest correction =
            Messages.parse(CorrectRankingRequest.parser(), sent.body());
        met.add("accepted " + correction.getAccept());
        met.add(
            correction.getPricesCount()
                + " typed while "
                + Messages.parse(Closing.parser(), call.bytes()).getStatus());
      }
    } else if (operation instanceof Operation.RequestCommand request
        && request.command() instanceof Command command
        && command.kind() == CommandKind.SELL) {
      note(
          "other spelling",
          reply.outcome() == Outcome.OK && !Figures.in(reply).symbol().equals(command.symbol()));
    }
  }

  private void noteCorrections(Closing before, Closing after) {
    String holdings = after.getHoldingsStored() ? "" : " without holdings";
    note("left out" + holdings, after.getAccounts() < before.getAccounts());
    note("put back" + holdings, after.getAccounts() > before.getAccounts());
    note("holdings recovered", after.getHoldingsStored() && !before.getHoldingsStored());
    note("reopened after a correction", after.getCorrections() > 0 && !after.getFinal());
  }

  private void noteRanking(NaiveClosings closings) {
    RankingPage ranking = NaiveRanking.stored(closings.all.get(closings.all.size() - 1), closings);
    ranking.getWarningsList().forEach(warning -> met.add("stored warning " + warning.getReason()));
    note(
        "older baseline",
        ranking.getBaselineClosingMillis() > 0
            && ranking.getBaselineClosingMillis() < ranking.getPreviousClosingMillis());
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
    String kind = closing.getFinal() ? "final " : "daily ";
    String state = (closing.getRoundMillis() > 0 ? "format 9 " : kind) + price.getStatus();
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
