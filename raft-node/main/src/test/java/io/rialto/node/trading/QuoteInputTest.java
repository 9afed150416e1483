package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.trading.ClusterNames;
import io.rialto.proto.calls.GetPortfolioRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.MissingQuote;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.PriceProblems;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.MissingPrice;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which prices a leader fetches. Its wall clock moves only when a test says so. */
class QuoteInputTest {
  private final AtomicLong millis = new AtomicLong(System.currentTimeMillis());
  private final NodeClock clock =
      new NodeClock() {
        @Override
        public long millis() {
          return millis.get();
        }

        @Override
        public long nanos() {
          return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis.get());
        }
      };
  private TestNode node;
  private int orders;

  @BeforeEach
  void open() {
    open(List.of());
  }

  private void open(List<LogEntry> log) {
    node = new TestNode("n1", new ConcurrentHashMap<>(), clock, log);
    node.proxy.beforeSigning(
        quote ->
            quote.toBuilder()
                .setTimeMillis(millis.get())
                .setQuoteServerTimeMillis(millis.get())
                .build());
    done(node.execute(TestNode.add("alice", 1000_00)));
  }

  @AfterEach
  void close() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  private static void done(Reply reply) {
    assertThat(reply.getCode()).as(reply.getMessage()).isEqualTo(ResultCode.OK);
  }

  private Reply call(Message request) {
    return node.execute(
        Command.newBuilder().setUser("alice").setCall(MachineCalls.of(request)).build());
  }

  private void fillAtNextPrice() {
    done(
        call(
            SetRulesRequest.newBuilder()
                .setFills("next-price")
                .setPriceIntervalMillis(1_000)
                .build()));
  }

  private Reply buy(String symbol, long limitCents) {
    return call(
        PlaceOrderRequest.newBuilder()
            .setClientId("o" + orders++)
            .setSymbol(symbol)
            .setSide("buy")
            .setShares(1)
            .setType(limitCents == 0 ? "market" : "limit")
            .setPriceCents(limitCents)
            .build());
  }

  private Reply quote(String symbol) {
    return node.execute(TestNode.quote("alice", symbol));
  }

  private void look(Message query) {
    assertThat(
            node.calls()
                .query(QueryRequest.newBuilder().setCall(MachineCalls.of(query)).build())
                .getCode())
        .isEqualTo(ResultCode.OK);
  }

  private List<String> fetched(QuotePurpose purpose) {
    return node.proxy.requests().stream()
        .filter(request -> request.getPurpose() == purpose)
        .map(QuoteRequest::getSymbol)
        .toList();
  }

  private List<MissingPrice> missing(String user) {
    return node.calls()
        .summary(SummaryRequest.newBuilder().setUser(user).build())
        .getMissingPricesList();
  }

  private void failWith(String problem) {
    node.proxy.fail(
        Status.UNAVAILABLE,
        QuoteFailure.newBuilder().setProblem(problem).setRetryAfterMillis(300_000).build());
  }

  private void changeToRealPrices() {
    millis.addAndGet(120_000);
    node.proxy.beforeSigning(
        quote ->
            quote.toBuilder()
                .setTimeMillis(millis.get())
                .setQuoteServerTimeMillis(millis.get())
                .setCryptokey("api:finnhub")
                .build());
  }

  @Test
  void sharesFromSimulatedPricesKeepRealOnesOut() {
    done(buy("KO", 0));
    changeToRealPrices();

    Reply refused = quote("PEP");

    assertThat(refused.getCode()).isEqualTo(ResultCode.QUOTE_UNAVAILABLE);
    assertThat(refused.getMessage()).contains("holdings or orders from simulated prices");
  }

  @Test
  void anOrderFromAfterAPermittedChangeKeepsNoPriceOut() {
    done(quote("KO"));
    changeToRealPrices();
    done(buy("KO", 1_00));

    done(quote("PEP"));
  }

  @Test
  void underNextPriceOnlyTheScheduleFetchesASymbolWithOrders() {
    done(buy("KO", 0));
    done(buy("PEP", 0));
    fillAtNextPrice();
    done(buy("KO", 1_00));
    // On a slow host the price interval has passed, and that order has fetched KO again.
    List<String> lookups = List.copyOf(fetched(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED));
    assertThat(lookups).isIn(List.of("KO", "PEP"), List.of("KO", "PEP", "KO"));
    node.proxy.hold("KO");
    millis.addAndGet(2_000);
    done(quote("KO"));
    done(buy("KO", 0));
    assertThat(node.execute(TestNode.buy("alice", "IBM", 50_00)).getCode())
        .isEqualTo(ResultCode.RULE_FAILED);
    look(GetPortfolioRequest.newBuilder().setUser("alice").build());
    await().atMost(TestNode.PATIENCE).until(() -> fetched(QuotePurpose.VALUATION).contains("PEP"));

    await()
        .atMost(TestNode.PATIENCE)
        .until(
            () -> {
              millis.addAndGet(250);
              return fetched(QuotePurpose.SCHEDULE).contains("KO");
            });
    assertThat(fetched(QuotePurpose.VALUATION)).containsOnly("PEP");
    assertThat(fetched(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED)).isEqualTo(lookups);
  }

  @Test
  void underNextPriceAnOldPriceServesUnlessTheSourcesAnswerIsFinal() {
    fillAtNextPrice();
    done(quote("KO"));
    done(quote("PEP"));
    millis.addAndGet(61_000);
    failWith(PriceProblems.BUDGET);
    done(quote("KO"));
    done(buy("KO", 1_00));
    assertThat(buy("IBM", 1_00).getCode()).isEqualTo(ResultCode.QUOTE_UNAVAILABLE);
    node.proxy.fail(
        Status.NOT_FOUND,
        QuoteFailure.newBuilder().setReason(RejectionDetail.UNKNOWN_SYMBOL).build());
    assertThat(buy("PEP", 1_00).getCode()).isEqualTo(ResultCode.NO_VALID_QUOTE);
    assertThat(node.proxy.requests()).allMatch(QuoteRequest::getNextPrice);
  }

  @Test
  void aLookAtTheRankingRefreshesHoldingsUnderTheDefaultRules() {
    done(buy("KO", 0));
    millis.addAndGet(61_000);
    look(GetRankingRequest.getDefaultInstance());
    await()
        .atMost(TestNode.PATIENCE)
        .until(
            () ->
                node.machine.log().stream().filter(entry -> entry.getQuotesCount() > 0).count()
                    == 2);
    assertThat(fetched(QuotePurpose.VALUATION)).containsExactly("KO");
  }

  private void passUntil(Callable<Boolean> condition) {
    await()
        .atMost(TestNode.PATIENCE)
        .until(
            () -> {
              millis.addAndGet(250);
              return condition.call();
            });
  }

  private void dropAll() {
    node.proxy.fail(
        Status.NOT_FOUND,
        QuoteFailure.newBuilder().setReason(RejectionDetail.UNKNOWN_SYMBOL).build());
  }

  private List<String> loggedAsMissing() {
    return node.machine.log().stream()
        .flatMap(entry -> entry.getMissingQuotesList().stream())
        .map(MissingQuote::getSymbol)
        .toList();
  }

  /** KO is valued, and PEP is fetched again and again for an order. */
  private void refuseFetchesWithoutACommand(boolean isNextPrice) {
    done(buy("KO", 0));
    if (isNextPrice) {
      fillAtNextPrice();
    }
    done(quote("PEP"));
    done(buy("PEP", 1_00));
    dropAll();
    millis.addAndGet(65_000);
    look(GetRankingRequest.getDefaultInstance());
    passUntil(() -> node.proxy.requestsFor("PEP") > 3 && node.proxy.requestsFor("KO") > 1);
  }

  private List<String> scheduledFor(String user) {
    return node.proxy.requests().stream()
        .filter(request -> request.getPurpose() == QuotePurpose.SCHEDULE)
        .filter(request -> request.getUser().equals(user))
        .map(QuoteRequest::getSymbol)
        .toList();
  }

  @Test
  void theScheduleFetchesOneSpellingOfAStock() {
    node.switchToExchangeSymbols();
    fillAtNextPrice();
    List<String> spellings = List.of("BRK-B", "BRK/B");
    spellings.forEach(spelling -> done(buy(spelling, 1_00)));

    passUntil(() -> scheduledFor(ClusterNames.SCHEDULE).size() >= 5);
    // Fetches before the first price can still change the spelling.
    List<String> later = scheduledFor(ClusterNames.SCHEDULE).subList(3, 5);
    assertThat(later).isSubsetOf(spellings).containsOnly(later.get(0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFinalAnswerIsLoggedOnceWithoutACommand(boolean isNextPrice) {
    refuseFetchesWithoutACommand(isNextPrice);
    await()
        .atMost(TestNode.PATIENCE)
        .untilAsserted(() -> assertThat(loggedAsMissing()).containsExactlyInAnyOrder("KO", "PEP"));
    assertThat(quote("PEP").getCode()).isEqualTo(ResultCode.NO_VALID_QUOTE);
  }

  @Test
  void aStockIsFetchedOnlyUnderTheSpellingThatTheSourceHasPriced() {
    node.switchToExchangeSymbols();
    done(quote("BRK-B"));
    done(quote("BRK.B"));
    assertThat(node.proxy.requests()).hasSize(1);
    millis.addAndGet(61_000);
    done(quote("NYSE:BRK.B"));
    assertThat(node.proxy.requests()).hasSize(2);
    fillAtNextPrice();
    done(buy("BRK/B", 1_00));
    List<String> lookups = fetched(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED);

    failWith(PriceProblems.KEY_REJECTED);
    passUntil(() -> !missing("alice").isEmpty());
    done(quote("BRK.B"));
    assertThat(missing("alice")).extracting(MissingPrice::getSymbol).containsExactly("BRK/B");
    assertThat(fetched(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED))
        .isEqualTo(lookups)
        .containsOnly("BRK-B");
    assertThat(fetched(QuotePurpose.SCHEDULE)).containsOnly("BRK-B");
  }

  @Test
  void anOutdatedQuoteIsNotFetchedAgainWithinItsMinute() {
    done(quote("KO"));
    long weekAgo = millis.addAndGet(61_000) - TimeUnit.DAYS.toMillis(7);
    node.proxy.beforeSigning(
        quote ->
            quote.toBuilder()
                .setTimeMillis(millis.get())
                .setQuoteServerTimeMillis(weekAgo)
                .build());
    assertThat(List.of(quote("KO"), quote("KO")))
        .extracting(Reply::getCode)
        .containsOnly(ResultCode.NO_VALID_QUOTE);
    assertThat(node.proxy.requestsFor("KO")).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClosingIsFetchedUnderANameThatNoLookupHas(boolean isNextPrice) {
    done(buy("KO", 0));
    done(node.execute(TestNode.add(ClusterNames.SCHEDULE, 1)));
    done(node.execute(TestNode.quote(ClusterNames.SCHEDULE, "PEP")));
    done(
        call(
            SetRulesRequest.newBuilder()
                .setFills(isNextPrice ? "next-price" : "latest-price")
                .setPriceIntervalMillis(1_000)
                .setSourceDelayMillis(1_000)
                .setClosesMillis(-1)
                .build()));
    QueryRequest last =
        QueryRequest.newBuilder()
            .setCall(MachineCalls.of(GetRankingRequest.newBuilder().setFinal(true).build()))
            .build();
    passUntil(() -> node.calls().query(last).getCode() == ResultCode.OK);
    assertThat(node.proxy.requests())
        .filteredOn(request -> request.getUser().equals(ClusterNames.SCHEDULE))
        .isNotEmpty()
        .allMatch(
            request ->
                request.getPurpose() == QuotePurpose.SCHEDULE
                    && request.getNextPrice() == isNextPrice);
  }

  @Test
  void anOrderWithoutPricesIsCountedForAllAndNamedOnlyToItsOwner() {
    done(node.execute(TestNode.add("bob", 1)));
    failWith(PriceProblems.KEY_REJECTED);
    done(buy("KO", 1_00));
    await().atMost(TestNode.PATIENCE).until(() -> !missing("alice").isEmpty());
    assertThat(missing("alice"))
        .extracting(price -> price.getSymbol() + " " + price.getReason())
        .containsExactly("KO KEY_REJECTED");
    assertThat(missing("bob")).isEmpty();
    assertThat(node.quoteFigures().getHealth().getUncheckedReason())
        .isEqualTo(PriceProblems.KEY_REJECTED);
  }

  @Test
  void anotherSpellingOfAScheduledStockIsLookedUpOnceTheSourceHasDroppedIt() {
    node.switchToExchangeSymbols();
    fillAtNextPrice();
    done(buy("BRK-B", 1_00));
    dropAll();
    millis.addAndGet(5_000);
    passUntil(() -> quote("BRK-B").getCode() == ResultCode.NO_VALID_QUOTE);

    assertThat(quote("BRK.B").getCode()).isEqualTo(ResultCode.NO_VALID_QUOTE);

    assertThat(fetched(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED)).containsExactly("BRK-B", "BRK.B");
  }
}
