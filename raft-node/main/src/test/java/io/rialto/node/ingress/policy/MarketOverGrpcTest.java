package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.Messages;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.raft.StateView;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.CreateKeyRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.calls.PricePoint;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.calls.SearchCompaniesRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.PathRequest;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.QuoteText;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search, the Market and series of prices at a node's port, with a scripted quote proxy. */
class MarketOverGrpcTest {
  private static final long HOUR = 3_600_000;
  private static final ListCompaniesRequest MARKET = ListCompaniesRequest.getDefaultInstance();

  private final long startMillis = System.currentTimeMillis() - 5 * HOUR;
  private final TestNode node = new TestNode();

  @BeforeEach
  void awaitTheFirstEntry() {
    eventually(() -> node.machine.standing().has(Feature.TYPED_CALLS));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void simulateMarket() {
    node.switchToExchangeSymbols();
    node.proxy.source("simulated", "market", List.of());
    node.proxy.beforeSigning(
        quote -> quote.toBuilder().setCryptokey(QuoteText.CONTEST_PREFIX + "key").build());
    node.proxy.onPastPrices((request, out) -> answer(request, 0, out));
  }

  /** Each path runs over its range's end by {@code excessMillis}. */
  private void answer(
      PastPricesRequest request, long excessMillis, StreamObserver<PastPricesReply> out) {
    PastPricesReply.Builder reply = PastPricesReply.newBuilder().setStartMillis(startMillis);
    for (PathRequest path : request.getPathsList()) {
      var prices = reply.addPricesBuilder().setSymbol(path.getSymbol());
      long lengthMillis = path.getUntilMillis() + excessMillis - path.getFromMillis();
      for (int point = 0; point < path.getPointsMax(); point++) {
        prices
            .addTimesMillis(path.getFromMillis() + lengthMillis * point / (path.getPointsMax() - 1))
            .addPricesCents(100_00 + point);
      }
    }
    out.onNext(reply.build());
    out.onCompleted();
  }

  private static QueryRequest asking(Message request) {
    return QueryRequest.newBuilder().setCall(MachineCalls.of(request)).build();
  }

  private QueryReply query(Message request) {
    return node.calls().query(asking(request));
  }

  /** A busy host can miss the deadline for a path. */
  private QueryReply complete(GetPriceSeriesRequest request) {
    return patiently()
        .until(() -> query(request), reply -> !body(reply, PriceSeries.parser()).getIncomplete());
  }

  private static void eventually(Callable<Boolean> condition) {
    patiently().until(condition);
  }

  private static ConditionFactory patiently() {
    return await().atMost(TestNode.PATIENCE).pollDelay(Duration.ZERO).pollInSameThread();
  }

  private static <T> T body(QueryReply reply, Parser<T> parser) {
    assertThat(reply.getCode()).as(reply.getMessage()).isEqualTo(ResultCode.OK);
    return Messages.parse(parser, reply.getBody());
  }

  private static GetPriceSeriesRequest series(String symbol, String range, long untilMillis) {
    return GetPriceSeriesRequest.newBuilder()
        .setSymbol(symbol)
        .setRange(range)
        .setUntilMillis(untilMillis)
        .build();
  }

  private static SearchCompaniesRequest search(String text) {
    return SearchCompaniesRequest.newBuilder().setText(text).build();
  }

  private static List<Long> times(PriceSeries series) {
    return Stream.of(series.getLoggedList(), series.getSimulatedList(), series.getBeforeStartList())
        .flatMap(List::stream)
        .map(PricePoint::getTimeMillis)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"latest-price", "next-price"})
  void aRangeThatEndsInTheFutureHasNothingAfterNow(String fills) {
    simulateMarket();
    node.proxy.onPastPrices((request, out) -> answer(request, HOUR, out));
    assertThat(
            node.execute(
                    Commands.call("root", SetRulesRequest.newBuilder().setFills(fills).build()))
                .getCode())
        .isEqualTo(ResultCode.OK);
    node.execute(TestNode.add("ann", 1));
    node.execute(TestNode.quote("ann", "DIS"));
    long nowMillis = System.currentTimeMillis();

    for (String range : List.of("day", "week", "month")) {
      for (long untilMillis : List.of(0L, nowMillis + 60_000, nowMillis + HOUR, Long.MAX_VALUE)) {
        QueryReply reply = complete(series("dis", range, untilMillis));
        PriceSeries series = body(reply, PriceSeries.parser());

        assertThat(series.getUntilMillis()).isEqualTo(reply.getLogTimeMillis());
        assertThat(series.getLoggedList()).hasSize(1);
        assertThat(series.getSimulatedList()).isNotEmpty();
        assertThat(series.getBeforeStartList()).isNotEmpty();
        assertThat(times(series))
            .hasSizeLessThanOrEqualTo(1_000)
            .allMatch(millis -> millis <= reply.getLogTimeMillis());
      }
    }
    QueryReply market = query(MARKET);
    assertThat(body(market, CompanyList.parser()).getCompaniesList())
        .filteredOn(Company::hasPriceCents)
        .extracting(Company::getSymbol)
        .containsExactly("DIS");
    assertThat(node.proxy.pastRequests().stream().flatMap(asked -> asked.getPathsList().stream()))
        .allMatch(path -> path.getUntilMillis() <= market.getLogTimeMillis());
  }

  @Test
  void thirtyUsersCauseNoQuoteRequestAndNoAuditEventAndShareThePaths() {
    simulateMarket();
    node.execute(TestNode.add("ann", 1));
    node.execute(TestNode.quote("ann", "DIS"));
    List<Long> audited = auditedEntries();
    int entries = node.machine.log().size();

    for (int user = 0; user < 30; user++) {
      assertThat(body(query(search("disny")), CompanyList.parser()).getCompanies(0).getName())
          .isEqualTo("Walt Disney");
      eventually(
          () ->
              body(query(MARKET), CompanyList.parser()).getCompaniesList().stream()
                  .allMatch(company -> company.hasPriceCents() && company.hasPreviousCloseCents()));
      assertThat(
              body(complete(series("AAPL", "month", 0)), PriceSeries.parser()).getSimulatedList())
          .isNotEmpty();
    }
    // The leader fetches wanted symbols twice a second.
    long endMillis = query(search("a")).getLogTimeMillis();
    eventually(() -> node.machine.standing().applied().logTimeMillis() > endMillis + 1_000);

    assertThat(node.proxy.requests()).hasSize(1);
    assertThat(node.proxy.pastRequests()).hasSizeLessThan(30);
    assertThat(auditedEntries()).isNotEmpty().isEqualTo(audited);
    List<LogEntry> log = node.machine.log();
    assertThat(log.subList(entries, log.size()))
        .allMatch(entry -> entry.getOperationsCount() == 0 && entry.getQuotesCount() == 0);
  }

  private List<Long> auditedEntries() {
    List<Long> indexes = new ArrayList<>();
    try (StateView view = node.machine.view()) {
      AuditReader.everyone(view, 0, Long.MAX_VALUE - 1, block -> indexes.add(block.index()));
    }
    return indexes;
  }

  @Test
  void aReadOnlyKeyMayAskAllThreeWithStaleConsistencyAndAStrangerMayNot() {
    Callers callers = new Callers(node.channel);
    String token =
        ApiKeysGrpc.newBlockingStub(callers.user("ann", Role.TRADER))
            .createKey(CreateKeyRequest.newBuilder().setName("bot").setScope("read").build())
            .getSecret();
    Channel bot = Callers.with(token, node.channel);

    for (Message request : List.of(search("ford"), MARKET, series("F", "", 0))) {
      QueryRequest stale = asking(request).toBuilder().setConsistency(Consistency.STALE).build();
      int asked = node.proxy.pastRequests().size();
      assertThat(node.calls().query(stale).getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
      assertThat(node.proxy.pastRequests()).hasSize(asked);
      assertThat(trading(bot).query(stale).getCode()).isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void aProxyWithoutPastPricesGivesTheLoggedPricesAndCourseSymbolsLimitWhatIsOffered() {
    node.execute(TestNode.add("ann", 1));
    node.execute(TestNode.quote("ann", "DIS"));

    PriceSeries series = body(complete(series("DIS", "", 0)), PriceSeries.parser());

    assertThat(List.of(series.getName(), series.getRange())).containsExactly("Walt Disney", "day");
    assertThat(times(series)).hasSize(1);
    assertThat(body(query(MARKET), CompanyList.parser()).getCompaniesList())
        .extracting(Company::getSymbol)
        .contains("DIS")
        .doesNotContain("AAPL", "BRK.B");
    assertThat(body(query(search("apple")), CompanyList.parser()).getCompaniesList())
        .noneMatch(company -> company.getSymbol().equals("AAPL"));
  }

  @Test
  void aPathThatTakesLongHoldsUpNoLookupAndNoOtherQueryAndAFailureIsNotKept() throws Exception {
    simulateMarket();
    node.execute(TestNode.add("ann", 1));
    CompletableFuture<Void> fails = new CompletableFuture<>();
    node.proxy.onPastPrices(
        (request, out) -> {
          var unused = fails.thenRun(() -> out.onError(Status.UNAVAILABLE.asException()));
        });
    List<? extends Future<QueryReply>> waiting =
        Stream.of("A", "B", "C", "DIS")
            .map(symbol -> node.futures().query(asking(series(symbol, "", 0))))
            .toList();
    eventually(() -> !node.proxy.pastRequests().isEmpty());

    assertThat(node.execute(TestNode.quote("ann", "DIS")).getCode()).isEqualTo(ResultCode.OK);
    assertThat(query(search("apple")).getCode()).isEqualTo(ResultCode.OK);
    fails.complete(null);

    for (Future<QueryReply> reply : waiting) {
      assertThat(body(reply.get(), PriceSeries.parser()).getIncomplete()).isTrue();
    }
    node.proxy.onPastPrices((request, out) -> answer(request, 0, out));
    assertThat(body(complete(series("A", "", 0)), PriceSeries.parser()).getSimulatedList())
        .isNotEmpty();
  }

  @Test
  void badRequestsAreRefusedWithTheirReason() {
    List<Message> requests =
        List.of(
            search("x".repeat(65)),
            search("x").toBuilder().setLimit(51).build(),
            MARKET.toBuilder().addAllSymbols(Collections.nCopies(201, "A")).build(),
            MARKET.toBuilder().addSymbols("a b").build(),
            series("", "", 0),
            series("A", "year", 0),
            series("A", "", -1));

    assertThat(requests.stream().map(this::query).toList())
        .allMatch(reply -> reply.getCode() == ResultCode.INVALID_ARGUMENT)
        .extracting(reply -> reply.getMessage().replaceFirst(" is not .*", ""))
        .containsExactly(
            "text must have at most 64 characters",
            "limit must be 1 to 50, not 51",
            "at most 200 symbols can be listed at once",
            "symbol \"a b\"",
            "symbol \"\"",
            "range must be one of day, week, month",
            "until must be after 1970");
  }
}
