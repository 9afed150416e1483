package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.PriceWarning;
import io.rialto.proto.calls.RankedAccount;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Judges the endings of seeded contests by the market's true prices, and not by the closing's rule.
 * {@code -Drialto.endings=N} runs more seeds.
 */
class MarketEndingsTest {
  private static final int SEEDS = Integer.getInteger("rialto.endings", 150);

  @Test
  void anEndingIsRightOrNamesEachWrongPriceAndIsExactOnceCorrected() {
    int wrongEndings = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      MarketContest contest = new MarketContest(seed, 9);
      assertThat(named(contest))
          .as("seed %d: %s", seed, contest.prices())
          .containsAll(wrong(contest));
      if (contest.isUneventful()) {
        assertThat(warnings(contest.ranking())).as("seed %d", seed).isEmpty();
      }
      wrongEndings += wrong(contest).isEmpty() ? 0 : 1;

      correct(contest);

      assertThat(contest.ranking().getAccountsList())
          .as("seed %d", seed)
          .map(RankedAccount::getPortfolio)
          .map(account -> Map.entry(account.getUser(), account.getValueCents()))
          .containsExactlyElementsOf(
              contest.trueValues.entrySet().stream()
                  .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                  .toList());
    }
    assertThat(wrongEndings).as("endings that need a correction").isBetween(SEEDS / 20, SEEDS / 2);
  }

  @Test
  void theRuleOfFormat8StoresWrongPricesWithoutAWarning() {
    assertThat(
            IntStream.range(0, SEEDS)
                .mapToObj(seed -> new MarketContest(seed, 8))
                .anyMatch(contest -> !named(contest).containsAll(wrong(contest))))
        .isTrue();
  }

  private static List<String> wrong(MarketContest contest) {
    return contest.prices().stream()
        .filter(
            price ->
                !contest
                    .stocks
                    .get(price.getSymbol())
                    .wasTrueAround(
                        price.getPriceCents() * contest.sharesOf(price.getSymbol()),
                        contest.closeMillis,
                        contest.roundMillis()))
        .map(ClosingPrice::getSymbol)
        .toList();
  }

  private static List<String> named(MarketContest contest) {
    return contest.ranking().getWarningsList().stream().map(PriceWarning::getSymbol).toList();
  }

  /** The live accounts have changed by then. */
  private static void correct(MarketContest contest) {
    contest.group.floor.add("bob", 500_00);
    contest.group.act(contest.group.split("B", 5, 1).setPriceCents(1));
    CorrectRankingRequest.Builder request = CorrectRankingRequest.newBuilder();
    contest.stocks.forEach(
        (symbol, stock) ->
            request
                .addPricesBuilder()
                .setSymbol(symbol)
                .setPriceCents(stock.trueCents(contest.closeMillis) / contest.sharesOf(symbol)));
    assertThat(contest.group.call("root", request).reason()).isEmpty();
  }
}
