package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.PriceWarning;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The accounts by return after one log entry. Immutable, so a node can keep it while a client
 * pages.
 */
public final class Ranking {
  /** Of the accounts into which `prove` deposits, whoever has signed up under such a name. */
  private static final String TEST_PREFIX = "prove-";

  private final Standings standings;
  private final List<String> symbols;
  private final List<PriceWarning> warnings;
  private final long incarnation;

  /** What all pages have in common. */
  private final RankingPage heading;

  /** Reads every account, on the calling thread. */
  public Ranking(StateReader state) {
    AppliedMark applied = AppliedMark.read(state);
    incarnation = ClusterLife.idIn(state);
    Previous previous = Previous.before(new ClosingRows(state), Long.MAX_VALUE);
    Predicate<String> admitted = admitted(state);
    AccountBatches accounts = new AccountBatches(state);
    Valuation valuation = new Valuation(accounts);
    standings =
        new Standings(
            ranked ->
                accounts.forEachUser(
                    user -> {
                      if (admitted.test(user)) {
                        ranked.accept(previous.comparedWith(valuation.of(user, 0).orElseThrow()));
                      }
                    }));
    symbols = valuation.symbols();
    warnings = PriceWarnings.of(state, symbols);
    heading =
        previous
            .heading()
            .setLogIndex(applied.index())
            .setTimeMillis(applied.logTimeMillis())
            .setPriceSource(valuation.priceSource())
            .build();
  }

  /** The same for the values that a closing has stored. */
  public Ranking(StateReader state, Closing closing) {
    ClosingRows rows = new ClosingRows(state);
    incarnation = ClusterLife.idIn(state);
    Previous previous = Previous.before(rows, closing.getNumber());
    standings =
        new Standings(
            ranked -> rows.values(closing, value -> ranked.accept(previous.comparedWith(value))));
    symbols = List.of();
    warnings = PriceWarnings.of(rows, closing);
    heading =
        previous
            .heading()
            .setLogIndex(closing.getLogIndex())
            .setTimeMillis(closing.getTimeMillis())
            .setPriceSource(closing.getPriceSource())
            .setClosing(closing)
            .build();
  }

  /** The closing with which a ranking is compared, if there is one. */
  private record Previous(ClosingRows rows, Optional<Closing> closing, Standings standings) {
    static Previous before(ClosingRows rows, long number) {
      Optional<Closing> closing = rows.newestStored(stored -> stored.getNumber() < number);
      return new Previous(
          rows,
          closing,
          new Standings(
              ranked ->
                  closing.ifPresent(
                      stored -> rows.values(stored, value -> ranked.accept(unranked(value))))));
    }

    RankingPage.Builder heading() {
      return RankingPage.newBuilder()
          .setPreviousClosingMillis(closing.map(Closing::getTimeMillis).orElse(0L));
    }

    RankedAccount comparedWith(Portfolio now) {
      Portfolio then = closing.flatMap(stored -> rows.value(stored, now.getUser())).orElse(null);
      if (then == null) {
        return unranked(now);
      }
      RankedAccount.Builder account =
          unranked(now).toBuilder().setPreviousRank(standings.rankOf(unranked(then)));
      if (now.hasReturnPpm() && then.hasReturnPpm()) {
        Valuation.minus(OptionalLong.of(now.getProfitCents()), then.getProfitCents())
            .ifPresent(account::setProfitChangeCents);
        Valuation.minus(OptionalLong.of(now.getReturnPpm()), then.getReturnPpm())
            .ifPresent(account::setReturnChangePpm);
      }
      return account.build();
    }

    private static RankedAccount unranked(Portfolio portfolio) {
      return RankedAccount.newBuilder().setPortfolio(portfolio).build();
    }
  }

  /** Whose accounts are ranked. */
  static Predicate<String> admitted(StateReader state) {
    boolean needsUser = AccessReader.state(state).isClosed();
    return user ->
        !user.startsWith(TEST_PREFIX) && (!needsUser || isEnabled(AccessReader.user(state, user)));
  }

  /** Whether there are more accounts than one page holds. */
  public static boolean isLarge(StateReader state) {
    return AccountReader.usersAfter(state, "", MachineLimits.PAGE_SIZE_MAX + 1).size()
        > MachineLimits.PAGE_SIZE_MAX;
  }

  private static boolean isEnabled(User user) {
    return user != null && !user.isDisabled();
  }

  /** Names the state that it shows; a page's cursor begins with it. */
  public String id() {
    return Long.toString(incarnation, Character.MAX_RADIX) + "-" + heading.getLogIndex();
  }

  public int size() {
    return standings.size();
  }

  /** What its accounts hold; nothing for a closing, which needs no more prices. */
  List<String> symbols() {
    return symbols;
  }

  RankingPage page(int from, int count) {
    RankingPage.Builder page =
        heading.toBuilder().setTotal(size()).setWarningsTotal(warnings.size());
    if (from == 0) {
      warnings.stream().limit(MachineLimits.PRICE_WARNINGS_MAX).forEach(page::addWarnings);
    }
    int to = Math.min(size(), from + count);
    for (int place = from; place < to; place++) {
      page.addAccounts(standings.at(place));
    }
    return page.setNext(to < size() ? id() + "-" + to : "").build();
  }
}
