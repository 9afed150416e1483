package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankingPage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The accounts by return after one log entry. Immutable, so a node can keep it while a client
 * pages.
 */
public final class Ranking {
  /** Of the accounts into which `prove` deposits, whoever has signed up under such a name. */
  private static final String TEST_PREFIX = "prove-";

  /**
   * An account, kept as bytes to save heap; {@code depositedCents} is 0 if its return is unknown.
   */
  private record Line(long profitCents, long depositedCents, ByteString portfolio) {
    static Line of(Portfolio portfolio) {
      return new Line(
          portfolio.getProfitCents(),
          portfolio.hasReturnPpm() ? portfolio.getGrossDepositsCents() : 0,
          portfolio.toByteString());
    }

    /** Compares the two fractions exactly, by their cross products of 128 bits. */
    static int bestFirst(Line one, Line other) {
      if (one.depositedCents == 0 || other.depositedCents == 0) {
        return Long.signum(other.depositedCents) - Long.signum(one.depositedCents);
      }
      int high =
          Long.compare(
              Math.multiplyHigh(other.profitCents, one.depositedCents),
              Math.multiplyHigh(one.profitCents, other.depositedCents));
      return high != 0
          ? high
          : Long.compareUnsigned(
              other.profitCents * one.depositedCents, one.profitCents * other.depositedCents);
    }
  }

  private final List<Line> lines = new ArrayList<>();
  private final List<String> symbols;
  private final String priceSource;
  private final AppliedMark applied;
  private final long incarnation;

  /** Reads every account, on the calling thread. */
  public Ranking(StateReader state) {
    applied = AppliedMark.read(state);
    incarnation = ClusterLife.idIn(state);
    boolean needsUser = AccessReader.state(state).isClosed();
    AccountBatches accounts = new AccountBatches(state);
    Valuation valuation = new Valuation(accounts);
    accounts.forEachUser(
        user -> {
          if (!user.startsWith(TEST_PREFIX)
              && (!needsUser || isEnabled(AccessReader.user(state, user)))) {
            lines.add(Line.of(valuation.of(user, 0).orElseThrow()));
          }
          if (lines.size() == 2 * MachineLimits.RANKED_MAX) {
            keepBest();
          }
        });
    keepBest();
    symbols = valuation.symbols();
    priceSource = valuation.priceSource();
  }

  /** Whether there are more accounts than one page holds. */
  public static boolean isLarge(StateReader state) {
    return AccountReader.usersAfter(state, "", MachineLimits.PAGE_SIZE_MAX + 1).size()
        > MachineLimits.PAGE_SIZE_MAX;
  }

  private static boolean isEnabled(User user) {
    return user != null && !user.isDisabled();
  }

  /** The sort is stable, and accounts come by name. */
  private void keepBest() {
    lines.sort(Line::bestFirst);
    lines.subList(Math.min(lines.size(), MachineLimits.RANKED_MAX), lines.size()).clear();
  }

  /** Names the state that it shows; a page's cursor begins with it. */
  public String id() {
    return Long.toString(incarnation, Character.MAX_RADIX) + "-" + applied.index();
  }

  public int size() {
    return lines.size();
  }

  /** What its accounts hold. */
  List<String> symbols() {
    return symbols;
  }

  RankingPage page(int from, int count) {
    RankingPage.Builder page =
        RankingPage.newBuilder()
            .setLogIndex(applied.index())
            .setTimeMillis(applied.logTimeMillis())
            .setPriceSource(priceSource)
            .setTotal(size());
    int to = Math.min(size(), from + count);
    for (int place = from; place < to; place++) {
      Line line = lines.get(place);
      page.addAccountsBuilder()
          .setRank(line.depositedCents == 0 ? 0 : rankOf(line))
          .setPortfolio(Messages.parse(Portfolio.parser(), line.portfolio));
    }
    return page.setNext(to < size() ? id() + "-" + to : "").build();
  }

  /** The search never finds, and so ends before the first of the equal ones. */
  private int rankOf(Line line) {
    return -Collections.binarySearch(
        lines, line, (each, sought) -> Line.bestFirst(each, sought) < 0 ? -1 : 1);
  }
}
