package io.rialto.node.trading.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.rialto.node.trading.quotes.ScriptedQuoteProxy;
import io.rialto.node.transport.Transport;
import io.rialto.proto.calls.Company;
import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.quotes.ListingsPart;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.PathRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MarketFeedTest {
  private static final PastPricesReply PATHS =
      PastPricesReply.newBuilder().setStartMillis(7).build();

  private final ScriptedQuoteProxy first = new ScriptedQuoteProxy("key1");
  private final ScriptedQuoteProxy second = new ScriptedQuoteProxy("key2");
  private final MarketFeed feed =
      new MarketFeed(Transport.plainText(), List.of(first.endpoint(), second.endpoint()));

  @AfterEach
  void stop() {
    feed.close();
    first.close();
    second.close();
  }

  private static ListingsPart part(long fetchedMillis, String... symbolsAndNames) {
    ListingsPart.Builder part =
        ListingsPart.newBuilder().setProvider("finnhub").setFetchedMillis(fetchedMillis);
    for (int at = 0; at < symbolsAndNames.length; at += 2) {
      part.addCompaniesBuilder().setSymbol(symbolsAndNames[at]).setName(symbolsAndNames[at + 1]);
    }
    return part.build();
  }

  private static PastPricesRequest request(long untilMillis) {
    return PastPricesRequest.newBuilder()
        .addPaths(PathRequest.newBuilder().setSymbol("A").setUntilMillis(untilMillis))
        .build();
  }

  private Optional<String> nameOf(String symbol) {
    return feed.companies().find(symbol).map(Company::getName);
  }

  @Test
  void theProvidersListIsFetchedOnceAndReplacedByANewerOne() {
    first.source("finnhub", "", List.of(part(1, "AA", "Alcoa"), part(1, "ZZ", "<b>Z</b>")));
    feed.poll();
    CompanyIndex fetched = feed.companies();
    feed.poll();

    assertThat(feed.companies()).isSameAs(fetched);
    assertThat(fetched.provider()).isEqualTo("finnhub");
    assertThat(List.of(nameOf("AA"), nameOf("ZZ")))
        .containsExactly(Optional.of("Alcoa"), Optional.of("<b>Z</b>"));

    first.source("finnhub", "", List.of(part(2, "AA", "Alcoa Corp")));
    feed.poll();

    assertThat(nameOf("AA")).contains("Alcoa Corp");
    assertThat(nameOf("ZZ")).isEmpty();
  }

  @Test
  void theListOutlastsAProxyButNotItsProvider() throws InterruptedException {
    first.source("finnhub", "", List.of(part(1, "AA", "Alcoa")));
    second.source("finnhub", "", List.of());
    feed.poll();
    first.stop();
    feed.poll();
    feed.poll();
    assertThat(nameOf("AA")).isPresent();

    second.source("simulated", "market", List.of());
    feed.poll();

    assertThat(nameOf("AA")).isEmpty();
    assertThat(List.of(feed.source(), feed.priceModel())).containsExactly("simulated", "market");
  }

  @Test
  void malformedCompaniesAndThoseBeyondTheLimitAreLeftOut() {
    ListingsPart.Builder many = part(1).toBuilder();
    for (int number = 0; number < MarketLimits.LISTED_COMPANIES_MAX / 2; number++) {
      many.addCompanies(ListedCompany.newBuilder().setSymbol("S").setName("Same"));
    }
    first.source(
        "finnhub",
        "",
        List.of(
            part(1, "A B", "Space", "ESC", "\u001b[2J", "LONG", "x".repeat(121), "OK", "Fine"),
            many.build(),
            many.build(),
            part(1, "LATE", "Beyond")));

    feed.poll();

    assertThat(List.of("A B", "ESC", "LONG", "OK", "S", "LATE"))
        .filteredOn(symbol -> nameOf(symbol).isPresent())
        .containsExactly("OK", "S");
  }

  @Test
  void equalRequestsShareOneCallThatOutlivesItsFirstCaller() throws Exception {
    CompletableFuture<Void> answers = new CompletableFuture<>();
    first.onPastPrices(
        (request, out) -> {
          var unused =
              answers.thenRun(
                  () -> {
                    out.onNext(PATHS);
                    out.onCompleted();
                  });
        });
    feed.poll();
    CompletableFuture<Optional<PastPricesReply>> ofFirst;
    try (Context.CancellableContext caller = Context.current().withCancellation()) {
      ofFirst = caller.call(() -> feed.pastPrices(request(1)));
    }
    var ofOthers = IntStream.range(0, 29).mapToObj(user -> feed.pastPrices(request(1))).toList();

    answers.complete(null);

    assertThat(ofFirst.join()).contains(PATHS);
    assertThat(ofOthers).allMatch(reply -> reply.join().equals(Optional.of(PATHS)));
    assertThat(feed.pastPrices(request(1)).join()).contains(PATHS);
    assertThat(first.pastRequests()).hasSize(1);
  }

  @Test
  void aSilentProxyGetsABoundedNumberOfCallsAndThenTheNextOneIsAsked() {
    first.onPastPrices((request, out) -> {});
    var silent =
        IntStream.range(0, MarketLimits.PAST_PRICE_CALLS_MAX)
            .mapToObj(number -> feed.pastPrices(request(number)))
            .toList();

    assertThat(feed.pastPrices(request(-1))).isCompletedWithValue(Optional.empty());
    assertThat(silent).allMatch(reply -> reply.join().isEmpty());
    assertThat(feed.pastPrices(request(-2)).join()).contains(PastPricesReply.getDefaultInstance());
    assertThat(second.pastRequests()).containsExactly(request(-2));
  }

  @Test
  void theLegacyModelAndANodeWithoutAProxyHaveNoPathAndMissNothing() {
    first.source("simulated", "legacy", List.of());
    feed.poll();

    try (MarketFeed alone = new MarketFeed(Transport.plainText(), List.of())) {
      for (MarketFeed each : List.of(feed, alone)) {
        assertThat(each.pastPrices(request(1)))
            .isCompletedWithValue(Optional.of(PastPricesReply.getDefaultInstance()));
      }
    }
    assertThat(first.pastRequests()).isEmpty();
  }
}
