package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * What storage format 6 and exchange symbols add to trading, and the bounds that come with them.
 */
class ExchangeSymbolsTest {
  private static final List<Fact> SWITCH = List.of(new SymbolSetting.SwitchToExchange());

  private static TradingFloor floor(int format, List<Fact> facts) {
    TradingFloor floor = new TradingFloor();
    floor.apply(
        new Entry(
            1,
            1,
            new ClusterLife(7, 1L << 40, false),
            format,
            null,
            "n1",
            floor.now(),
            facts,
            List.of()));
    floor.add("alice", 1_000_000_00);
    return floor;
  }

  private static EntryResult apply(
      TradingFloor floor, List<? extends Fact> facts, Operation... operations) {
    return floor.apply(
        new Entry(floor.index() + 1, 1, "n1", floor.now(), facts, List.of(operations)));
  }

  private static Operation buy(String requestId, String symbol) {
    return new Operation.RequestCommand(
        requestId, "", new Command(CommandKind.BUY, "alice", symbol, 100_00, "", 0));
  }

  private static EntryResult quotes(TradingFloor floor, String prefix, int count) {
    return apply(
        floor,
        IntStream.range(0, count)
            .mapToObj(i -> TradingFloor.quoteOf(prefix + i, 10_00, floor.now()))
            .toList());
  }

  @Test
  void aMissingQuoteRejectsItsOwnEntrysCommandsAndARetryGetsTheSameAnswer() {
    TradingFloor floor = floor(6, SWITCH);
    Reply first =
        apply(floor, List.of(new MissingQuote("ZZQX", Detail.UNKNOWN_SYMBOL)), buy("r1", "ZZQX"))
            .results()
            .get(0)
            .reply();
    assertThat(first.message()).startsWith("NO_VALID_QUOTE: unknown symbol ZZQX");
    assertThat(Figures.in(first).detail()).isEqualTo(Detail.UNKNOWN_SYMBOL);
    assertThat(Figures.in(floor.buy("alice", "ZZQX", 100_00)).detail()).isEqualTo(Detail.NONE);

    floor.restart();
    assertThat(TradingStatus.of(floor.machine().standing()).hasExchangeSymbols()).isTrue();
    List<Result> later = floor.quote("ZZQX", 10_00, buy("r1", "ZZQX"), buy("r2", "ZZQX")).results();
    assertThat(later.get(0).reply()).isEqualTo(first);
    assertThat(later.get(1).reply().outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void aValidQuoteCountsOverAMissingOne() {
    TradingFloor floor = floor(6, SWITCH);
    floor.quote("AAPL", 10_00);
    EntryResult result =
        apply(floor, List.of(new MissingQuote("AAPL", Detail.STALE_PRICE)), buy("", "AAPL"));
    assertThat(result.results().get(0).reply().outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void repliesHaveTheSourcesTimeFromFormatSixOn() {
    for (int format : List.of(5, 6)) {
      TradingFloor floor = floor(format, List.of());
      floor.quote("ABC", 10_00);
      floor.restart();
      Reply bought = floor.apply(buy("r1", "ABC")).reply();
      long expected = format == 6 ? floor.now() - 5 : 0;
      assertThat(Figures.in(bought).sourceTimeMillis()).isEqualTo(expected);
      assertThat(floor.apply(buy("r1", "ABC")).reply()).isEqualTo(bought);
      assertThat(Figures.in(floor.run(CommandKind.QUOTE, "alice", "ABC", 0)).sourceTimeMillis())
          .isEqualTo(expected);
      assertThat(ChangeReader.quotes(floor.state).get(0).sourceTimeMillis())
          .isEqualTo(floor.now() - 5);
    }
  }

  @Test
  void anAccountsStandingOrdersAreBoundedUnderExchangeSymbolsAlone() {
    TradingFloor floor = floor(6, List.of());
    floor.own("alice", "ABC", 5, 10_00);
    for (int i = 0; i <= MachineLimits.STANDING_ORDERS_MAX; i++) {
      assertThat(setBuy(floor, "S" + i).outcome()).isEqualTo(Outcome.OK);
    }
    apply(floor, SWITCH);
    floor.run(CommandKind.CANCEL_SET_BUY, "alice", "S0", 0);
    long cash = floor.cash("alice");

    assertThat(
            List.of(
                setBuy(floor, "NEW"),
                floor.run(CommandKind.SET_SELL_AMOUNT, "alice", "ABC", 10_00)))
        .allSatisfy(
            reply -> {
              assertThat(reply.outcome()).isEqualTo(Outcome.RULE_FAILED);
              assertThat(Figures.in(reply).detail()).isEqualTo(Detail.TOO_MANY_STANDING_ORDERS);
            });
    assertThat(floor.cash("alice")).isEqualTo(cash);
    assertThat(setBuy(floor, "S1").outcome()).isEqualTo(Outcome.OK);
    floor.run(CommandKind.CANCEL_SET_BUY, "alice", "S1", 0);
    assertThat(setBuy(floor, "NEW").outcome()).isEqualTo(Outcome.OK);
  }

  private static Reply setBuy(TradingFloor floor, String symbol) {
    return floor.run(CommandKind.SET_BUY_AMOUNT, "alice", symbol, 1_00);
  }

  @Test
  void theOldestQuotesAreEvictedAlikeAfterARestartButNoValidOrArmedOne() {
    TradingFloor running = floor(6, SWITCH);
    TradingFloor restarted = floor(6, SWITCH);
    for (TradingFloor floor : List.of(running, restarted)) {
      floor.quote("ARMED", 10_00);
      floor.quote("OLDEST", 10_00);
      setBuy(floor, "ARMED");
      floor.run(CommandKind.SET_BUY_TRIGGER, "alice", "ARMED", 1);
      floor.pass(1);
      quotes(floor, "A", MachineLimits.QUOTES_KEPT + 10);
      assertThat(Trading.quoteTimes(floor.machine())).hasSize(MachineLimits.QUOTES_KEPT + 12);
      floor.pass(60_001);
    }
    restarted.restart();

    assertThat(quotes(restarted, "B", 50).hash()).isEqualTo(quotes(running, "B", 50).hash());
    assertThat(ChangeReader.quotes(running.state))
        .map(WatchedQuote::symbol)
        .hasSize(MachineLimits.QUOTES_KEPT)
        .contains("ARMED", "B0", "B49")
        .doesNotContain("OLDEST");
    assertThat(PriceHistory.of(running.state, "OLDEST")).isEmpty();
  }
}
