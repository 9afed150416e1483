package io.rialto.node.sequencer;

import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.buy;
import static io.rialto.node.ingress.TestNode.quote;
import static io.rialto.node.sequencer.SteppedLeader.order;
import static io.rialto.node.sequencer.SteppedLeader.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rialto.client.sdk.Commands;
import io.rialto.node.trading.TradingLimits;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.trading.Command;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The leader fetches prices for the commands behind one that waits for its own. */
class LookAheadTest {
  private final SteppedLeader leader = new SteppedLeader();

  @BeforeEach
  void openAccounts() {
    leader.assertDone(
        leader.send(add("alice", 1000_00), add("bob", 1000_00), add("carol", 1000_00)));
  }

  @AfterEach
  void close() {
    leader.close();
  }

  /** Its symbols are the user's initial and a number. */
  private static List<Waiting> basket(String user, int size) {
    String initial = String.valueOf(Character.toUpperCase(user.charAt(0)));
    return IntStream.range(0, size)
        .mapToObj(n -> request(order(user, "o" + n, initial + n)))
        .toList();
  }

  private List<Waiting> quoteBehindAWait(String symbol) {
    return leader.send(quote("alice", "SLOW"), quote("alice", symbol));
  }

  private List<LogEntry> entriesWithQuotes() {
    return leader.machine.log().stream().filter(entry -> entry.getQuotesCount() > 0).toList();
  }

  private void answerAllBut(String symbol) {
    while (leader.inFlight().size() > 1) {
      leader.answer(
          leader.inFlight().stream().filter(each -> !each.equals(symbol)).findFirst().get());
    }
  }

  @Test
  void aBasketIsFetchedTogetherAndAppliedInOrderEachQuoteWithItsCommand() {
    List<Waiting> basket = leader.send(basket("alice", 100));
    assertThat(leader.inFlight()).hasSize(TradingLimits.LOOK_AHEAD_USER_LOOKUPS_MAX);
    answerAllBut("A0");
    assertThat(leader.loggedSymbols()).isEmpty();
    leader.answer("A0");

    leader.assertDone(basket);
    assertThat(leader.asked).hasSize(100);
    assertThat(leader.asked.subList(1, 100)).as("they give way").allMatch(QuoteAsk::forTrigger);
    assertThat(entriesWithQuotes())
        .map(entry -> entry.getOperations(entry.getQuotes(0).getForOperation() - 1))
        .isEqualTo(basket.stream().map(Waiting::operation).toList());
  }

  @Test
  void aNumberedCommandsQuoteHasItsUserAndNumber() {
    leader.send(quote("alice", "SLOW"), quote("alice", "ABC").toBuilder().setNumber(17).build());
    leader.answer("ABC", "SLOW");

    assertThat(entriesWithQuotes().get(1).getQuotesList())
        .extracting(each -> tuple(each.getUser(), each.getNumber(), each.getForOperation()))
        .containsExactly(tuple("alice", 17L, 0));
  }

  @Test
  void anotherUserGetsAHeldQuoteAtOnceAndIsNotNamedForIt() {
    List<Waiting> alices = quoteBehindAWait("ABC");
    leader.answer("ABC");
    leader.assertDone(leader.send(quote("bob", "ABC")));
    leader.answer("SLOW");

    leader.assertDone(alices);
    assertThat(leader.asked).hasSize(2);
    assertThat(entriesWithQuotes().get(0).getQuotesList())
        .extracting(each -> tuple(each.getUser(), each.getForOperation()))
        .containsExactly(tuple("alice", 0));
  }

  @Test
  void anotherUserDoesNotWaitForTheTurnOfTheCommandWhoseLookupIsJoined() {
    quoteBehindAWait("ABC");
    List<Waiting> bobs = leader.send(quote("bob", "ABC"));
    leader.answer("ABC");

    leader.assertDone(bobs);
    assertThat(leader.asked).hasSize(2);
  }

  @Test
  void basketsShareHalfOfTheDeskInTurnAndLeaveTheRestToHeads() {
    List<Waiting> all = new ArrayList<>(basket("alice", 50));
    all.addAll(basket("bob", 50));
    all.addAll(basket("carol", 50));
    leader.send(all);

    assertThat(leader.inFlight()).hasSize(QuoteLimits.QUOTES_OUTSTANDING_MAX / 2);
    List<String> users = leader.asked.stream().map(QuoteAsk::user).toList();
    assertThat(List.of("alice", "bob", "carol"))
        .map(user -> Collections.frequency(users, user))
        .containsExactlyInAnyOrder(11, 11, 10);
    leader.send(add("dave", 1), quote("dave", "ABC"));
    assertThat(leader.asked).last().matches(ask -> ask.user().equals("dave") && !ask.forTrigger());
  }

  @Test
  void oneUserHoldsABoundedNumberOfQuotes() {
    List<Waiting> basket = leader.send(basket("alice", 300));
    answerAllBut("A0");
    assertThat(leader.asked).hasSize(1 + TradingLimits.LOOK_AHEAD_USER_QUOTES_MAX);

    while (!leader.inFlight().isEmpty()) {
      leader.answer(leader.inFlight().get(0));
    }
    leader.assertDone(basket);
    assertThat(leader.asked).hasSize(300);
  }

  @Test
  void onlyAnEighthOfAMinutesBudgetIsSpentAheadAndNothingOfADays() {
    leader.budget = HttpSourceStatus.newBuilder().setPerMinute(64).setMinuteLeft(61).build();
    leader.send(basket("alice", 20));
    assertThat(leader.inFlight()).as("the head, and five of eight").hasSize(6);

    leader.budget = HttpSourceStatus.newBuilder().setPerDay(800).setDayLeft(800).build();
    leader.run();
    assertThat(leader.inFlight()).hasSize(6);

    leader.budget = HttpSourceStatus.newBuilder().setPausedMillis(1).build();
    leader.run();
    assertThat(leader.inFlight()).hasSize(6);
  }

  @Test
  void duplicatesAndCommandsThatWouldGetNoPriceCostNoLookup() {
    List<Waiting> earlier =
        leader.send(request("old", quote("alice", "OLD")), request(order("alice", "done", "OLD")));
    leader.answer("OLD");
    leader.assertDone(earlier);
    leader.pass(QuoteLimits.QUOTE_AGE_MILLIS_MAX + 1);

    leader.send(
        request(quote("alice", "SLOW")),
        request("old", quote("alice", "OLD")),
        request(order("alice", "done", "OLD")),
        request("new", order("alice", "twice", "ABC")),
        request("new", quote("alice", "ID")),
        request(order("alice", "twice", "TWICE")),
        request(quote("alice", "ABC")),
        request(quote("alice", "LATE")).sentAt(1),
        request(buy("alice", "DEAR", 5000_00)));

    assertThat(leader.inFlight()).containsExactly("SLOW", "ABC");
  }

  @Test
  void aBuyIsLookedAheadIfTheCommandsBeforeItLeaveItsFunds() {
    leader.send(
        add("dave", 10_00),
        quote("dave", "SLOW"),
        add("dave", 90_00),
        buy("dave", "ONE", 60_00),
        buy("dave", "TWO", 60_00),
        buy("dave", "SIX", 40_00));

    assertThat(leader.inFlight()).containsExactly("SLOW", "ONE", "SIX");
  }

  @ParameterizedTest
  @EnumSource(Reason.class)
  void aFailureRefusesNothingAndTheCommandAsksAgainInItsTurn(Reason reason) {
    List<Waiting> commands = quoteBehindAWait("ABC");
    leader.fail("ABC", new QuoteUnavailableException("no", reason));
    assertThat(commands).allMatch(leader::waits);
    leader.answer("SLOW", "ABC");

    leader.assertDone(commands);
    assertThat(leader.machine.log()).allMatch(entry -> entry.getMissingQuotesCount() == 0);
  }

  @Test
  void aCommandThatHasJoinedAFailedLookupAsksForItself() {
    List<Waiting> commands = quoteBehindAWait("ABC");
    leader.answer("SLOW");
    leader.fail("ABC", new QuoteUnavailableException("no", Reason.DESK_FULL));
    assertThat(leader.asked.get(2).forTrigger()).isFalse();
    leader.answer("ABC");

    leader.assertDone(commands);
  }

  @Test
  void aQuoteThatHasGrownTooOldIsNotUsed() {
    List<Waiting> commands = quoteBehindAWait("ABC");
    leader.answer("ABC");
    leader.pass(QuoteLimits.QUOTE_AGE_MILLIS_MAX + 1);
    leader.answer("SLOW");
    assertThat(leader.waits(commands.get(1))).isTrue();
    leader.answer("ABC");

    leader.assertDone(commands);
    assertThat(leader.loggedSymbols()).containsExactly("SLOW", "ABC");
  }

  @Test
  void aQuoteWhoseCommandDoesNotComeIsLoggedWithoutIt() {
    quoteBehindAWait("ABC");
    leader.answer("ABC");
    leader.pass(TradingLimits.LOOK_AHEAD_HOLD_MILLIS_MAX);
    leader.refresh();

    assertThat(leader.loggedSymbols()).containsExactly("ABC");
  }

  @Test
  void aBasketThatIsSentBackFindsItsQuotesWhenItComesAgain() {
    leader.send(basket("alice", 10).stream().map(each -> leader.within(4_000, each)).toList());
    leader.pass(3_000);
    answerAllBut("A0");
    List<Waiting> again = leader.send(basket("alice", 10));
    leader.answer("A0");

    leader.assertDone(again);
    assertThat(leader.asked).hasSize(10);
    assertThat(entriesWithQuotes()).allMatch(entry -> entry.getQuotes(0).getForOperation() == 1);
  }

  @Test
  void aHeldQuoteDoesNotKeepOpenOrdersFromTheirRefresh() {
    leader.assertDone(leader.send(limitOrder("bob", "ABC")));
    quoteBehindAWait("ABC");
    leader.answer("ABC");
    leader.refresh();

    assertThat(leader.loggedSymbols()).containsExactly("ABC");
    assertThat(leader.asked).hasSize(2);
  }

  @Test
  void nothingThatWasFetchedAheadOutlivesTheTerm() {
    leader.send(basket("alice", 3));
    leader.answer("A1");
    leader.loseAndRegainLeadership();
    leader.answer("A0", "A2");
    leader.send(basket("alice", 3));

    assertThat(leader.loggedSymbols()).isEmpty();
    assertThat(leader.inFlight()).containsExactly("A0", "A1", "A2");
  }

  // Under next-price.

  private static Command limitOrder(String user, String symbol) {
    return Commands.call(
        user,
        PlaceOrderRequest.newBuilder()
            .setClientId("limit")
            .setSymbol(symbol)
            .setSide("buy")
            .setType("limit")
            .setShares(1)
            .setPriceCents(50)
            .build());
  }

  /** ABC has a price that is older than the price interval, and no orders. */
  private void nextPriceWithAnOldQuote() {
    leader.fillAtNextPrice();
    leader.send(quote("bob", "ABC"));
    leader.answer("ABC");
    leader.pass(2_000);
  }

  @Test
  void aScheduledSymbolIsNeverLookedAhead() {
    nextPriceWithAnOldQuote();
    leader.send(order("bob", "b", "ABC"));
    leader.answer("ABC");
    leader.pass(2_000);
    leader.send(quote("alice", "SLOW"), quote("alice", "ABC"), order("alice", "a", "ABC"));

    assertThat(leader.inFlight()).containsExactly("SLOW");
  }

  @Test
  void aStockOfAClosingIsNotLookedAheadUnderLatestPriceEither() {
    leader.send(order("bob", "b", "ABC"));
    leader.answer("ABC");
    leader.pass(QuoteLimits.QUOTE_AGE_MILLIS_MAX + 1);
    leader.assertDone(
        leader.send(
            Commands.call("admin", SetRulesRequest.newBuilder().setClosesMillis(-1).build())));
    leader.pass(1_000);
    leader.send(add("carol", 1));
    leader.refresh();
    quoteBehindAWait("ABC");

    assertThat(leader.inFlight()).containsExactly("SLOW");
  }

  @Test
  void aBasketsLaterOrdersInASymbolGetNoQuoteAfterItsFirst() {
    leader.fillAtNextPrice();
    List<Waiting> basket =
        leader.send(
            quote("alice", "SLOW"),
            order("alice", "first", "ABC"),
            quote("alice", "SLOWER"),
            order("alice", "second", "ABC"),
            quote("alice", "ABC"));
    leader.answer("ABC");
    leader.pass(2_000);
    leader.answer("SLOW");
    leader.pass(2_000);
    leader.answer("SLOWER");

    leader.assertDone(basket);
    assertThat(leader.asked).extracting(QuoteAsk::symbol).containsExactly("SLOW", "ABC", "SLOWER");
    assertThat(leader.loggedSymbols()).containsExactly("SLOW", "ABC", "SLOWER");
  }

  /**
   * Looks ABC up for alice while bob's order in it, which has done with the old price, is in
   * flight.
   */
  private List<Waiting> lookAheadBehindAnOrder() {
    nextPriceWithAnOldQuote();
    leader.send(quote("alice", "SLOW"));
    leader.send(order("bob", "b", "ABC"));
    leader.failOnly("ABC", new QuoteUnavailableException("no", Reason.PAUSED));
    leader.submitEntry();
    Waiting alices = request(quote("alice", "ABC"));
    leader.submit(alices);
    assertThat(leader.inFlight()).containsExactly("SLOW", "ABC");
    return List.of(alices);
  }

  @Test
  void aQuoteIsDiscardedIfItsSymbolBecameScheduledWhileItWasInFlight() {
    List<Waiting> alices = lookAheadBehindAnOrder();
    leader.run();
    leader.answer("ABC", "SLOW");

    leader.assertDone(alices);
    assertThat(leader.loggedSymbols()).containsExactly("ABC", "SLOW");
  }

  @Test
  void aQuoteIsDiscardedIfItsSymbolBecameScheduledWhileItWasHeld() {
    lookAheadBehindAnOrder();
    leader.arrive("ABC");
    leader.run();
    leader.pass(TradingLimits.LOOK_AHEAD_HOLD_MILLIS_MAX);
    leader.refresh();
    leader.answer("SLOW");

    assertThat(leader.loggedSymbols()).containsExactly("ABC", "SLOW");
  }

  @Test
  void aHeldQuoteDoesNotFollowAnOrderThatIsNotAppliedYet() {
    lookAheadBehindAnOrder();
    leader.arrive("ABC");
    Waiting carols = request(quote("carol", "ABC"));
    leader.submit(carols);
    leader.submitEntry();
    leader.run();

    leader.assertDone(List.of(carols));
    assertThat(leader.loggedSymbols()).containsExactly("ABC");
  }

  @Test
  void aQuoteThatWasFetchedAheadIsNotShownToOthersAfterThePriceInterval() {
    leader.fillAtNextPrice();
    quoteBehindAWait("ABC");
    leader.answer("ABC");
    leader.pass(2_000);
    leader.send(quote("bob", "ABC"));

    assertThat(leader.loggedSymbols()).isEmpty();
    assertThat(leader.inFlight()).containsExactly("SLOW", "ABC");
  }

  @Test
  void aCommandThatCanDoWithAnOldPriceDoesNotWaitOutAnOutageTwice() {
    nextPriceWithAnOldQuote();
    List<Waiting> commands = quoteBehindAWait("ABC");
    leader.fail("ABC", new QuoteUnavailableException("no", Reason.NOT_IN_TIME));
    leader.answer("SLOW");

    leader.assertDone(commands);
    assertThat(leader.inFlight()).isEmpty();
  }
}
