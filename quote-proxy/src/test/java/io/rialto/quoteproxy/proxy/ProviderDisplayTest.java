package io.rialto.quoteproxy.proxy;

import static io.rialto.quoteproxy.proxy.ImitatedProvider.reply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.quotes.ListingsPart;
import io.rialto.proto.quotes.ListingsRequest;
import io.rialto.proto.quotes.PastPrices;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.PathRequest;
import io.rialto.quoteproxy.Endpoint;
import io.rialto.quoteproxy.http.HttpSource;
import io.rialto.quoteproxy.simulator.QuoteSimulator;
import io.rialto.quoteproxy.simulator.SimulatorOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A provider's list of companies and its previous closes. */
class ProviderDisplayTest extends HttpProxyTrial {
  private static final long DAY = 86_400_000;
  private static final String LIST = "/api/v1/stock/symbol";
  private static final String APPLE = "[{'symbol':'AAPL','description':'APPLE INC'}]";

  private final ManualTime time = new ManualTime();
  private HttpSource source;

  @AfterEach
  void closeSource() {
    if (source != null) {
      source.close();
    }
  }

  /** Restarts the source on its data, and lets it look once. */
  private List<String> restart(String name, String... options) {
    closeSource();
    source = new HttpSource(prices(name, options).http().orElseThrow(), directory, hitMillis, time);
    return look();
  }

  private List<String> look() {
    source.listings().look();
    return source.listings().current().getCompaniesList().stream()
        .map(ListedCompany::getSymbol)
        .toList();
  }

  private Path file(String suffix) {
    return directory.resolve("listings-finnhub-127.0.0.1" + suffix);
  }

  private List<ListingsPart> parts(long knownMillis) {
    List<ListingsPart> parts = new ArrayList<>();
    proxy
        .blocking()
        .getListings(ListingsRequest.newBuilder().setKnownMillis(knownMillis).build())
        .forEachRemaining(parts::add);
    return parts;
  }

  private PastPrices past(String symbol) {
    PathRequest.Builder path = PathRequest.newBuilder().setSymbol(symbol).setPointsMax(2);
    return proxy
        .blocking()
        .getPastPrices(PastPricesRequest.newBuilder().addPaths(path).build())
        .getPrices(0);
  }

  @Test
  void finnhubsListComesFromItsFileHostWithoutTheKeyAndIsServedInParts() throws Exception {
    provider.answer(LIST, reply(302, "moved", "Location", "/file?Authorization=signed"));
    provider.answer(
        "/file",
        reply(
            200,
            IntStream.range(0, 30_001)
                .mapToObj(
                    i -> "{'currency':'USD','description':'NO " + i + "','symbol':'S" + i + "'}")
                .collect(Collectors.joining(",", "[", "]"))));
    start("finnhub");
    assertThat(parts(0)).containsExactly(ListingsPart.getDefaultInstance());

    proxy.proxy().startDisplay();
    await().until(() -> proxy.status().getListingsMillis() == ManualTime.START_MILLIS);

    assertThat(parts(0))
        .hasSize(16)
        .allMatch(part -> part.getProvider().equals("finnhub") && part.getCompaniesCount() <= 2_000)
        .flatMap(ListingsPart::getCompaniesList)
        .hasSize(30_001);
    assertThat(parts(ManualTime.START_MILLIS))
        .map(ListingsPart::getCompaniesCount)
        .containsExactly(0);
    assertThat(provider.requests())
        .map(request -> request.contains("s3cr3t"))
        .containsExactly(true, false);
    assertThat(proxy.status().getHttpSource().getMinuteLeft()).isEqualTo(59);
    assertThat(proxy.status().getHits()).isZero();
  }

  @Test
  void theListIsFetchedOnceADayAcrossRestartsAndBelongsToItsSource() {
    List<Boolean> wasRecorded = new CopyOnWriteArrayList<>();
    provider.answer(
        LIST,
        exchange -> {
          wasRecorded.add(Files.exists(file(".attempt")));
          reply(200, APPLE).answer(exchange);
        });

    assertThat(restart("finnhub")).containsExactly("AAPL");
    time.pass(DAY - 1);
    assertThat(restart("alpha")).isEmpty();
    assertThat(restart("finnhub")).containsExactly("AAPL");
    assertRequests(1);
    time.pass(1);
    look();

    assertThat(wasRecorded).containsExactly(true, true);
    assertThat(restart("twelvedata")).isEmpty();
  }

  @Test
  void aFailureKeepsTheEarlierListAffectsNoPriceAndIsNotRepeatedThatDay() {
    provider.answer(LIST, reply(200, APPLE));
    restart("finnhub");
    for (ImitatedProvider.Script failure :
        List.of(
            reply(401, "{'error':'Invalid API key'}"),
            reply(403, "{'error':'no access'}"),
            reply(429, "API limit reached", "Retry-After", "600"),
            reply(200, "{'error':'API limit reached'}"),
            reply(200, "[]"),
            reply(200, "[{'symbol':'IBM','description':'IBM'},"),
            reply(302, "nowhere"),
            reply(302, "plain", "Location", provider.url().replace("https", "http")),
            reply(302, "local", "Location", provider.url().replace("127.0.0.1", "localhost")),
            reply(302, "key", "Location", "/file?token=" + ImitatedProvider.KEY),
            exchange -> exchange.close())) {
      provider.reset();
      provider.answer(LIST, failure);
      time.pass(DAY);

      assertThat(look()).containsExactly("AAPL");
      HttpSourceStatus status = source.metered().orElseThrow();
      assertThat(status.getKeyRejected()).isFalse();
      assertThat(status.getPausedMillis()).isZero();
      assertThat(restart("finnhub")).containsExactly("AAPL");
      assertRequests(1);
    }
  }

  @Test
  void aCircleOfRedirectsEnds() {
    provider.answer(LIST, reply(302, "again", "Location", LIST + "?again"));

    assertThat(restart("finnhub")).isEmpty();
    assertRequests(4);
  }

  @Test
  void damagedFilesCauseNoEarlierRequest() throws Exception {
    provider.answer(LIST, reply(200, APPLE));
    restart("finnhub");
    byte[] stored = Files.readAllBytes(file(".gz"));
    stored[stored.length / 2] ^= 1;
    Files.write(file(".gz"), stored);
    Files.writeString(file(".attempt"), "damaged");

    assertThat(restart("finnhub")).isEmpty();
    assertRequests(1);
    time.pass(DAY);
    assertThat(restart("finnhub")).containsExactly("AAPL");
  }

  @Test
  void anAttemptThatCannotBeRecordedIsNotMade() throws Exception {
    Files.createDirectories(file(".attempt").resolve("obstacle"));
    restart("finnhub");
    time.pass(DAY);

    assertThat(look()).isEmpty();
    assertRequests(0);
    assertThat(source.metered().orElseThrow().getMinuteLeft()).isEqualTo(60);
  }

  @Test
  void twelveDatasTwoListsWaitForTheBudgetInTurn() {
    provider.answer(
        "/stocks",
        reply(200, "{'data':[{'symbol':'F','name':'Ford','currency':'USD'}],'status':'ok'}"));
    provider.answer(
        "/etfs",
        reply(200, "{'count':1,'data':[{'symbol':'SPY','name':'SPDR','currency':'USD'}]}"));

    assertThat(restart("twelvedata")).isEmpty();
    assertRequests(1);
    time.pass(MINUTE);

    assertThat(look()).containsExactly("F", "SPY");
    assertThat(source.metered().orElseThrow().getDayLeft()).isEqualTo(798);
  }

  @Test
  void afterARateLimitTheSecondListIsNotAskedFor() {
    provider.answer("/stocks", ImitatedProvider.twelveDataError(200, 429, "no API credits"));

    assertThat(restart("twelvedata", "--prices-per-minute=0")).isEmpty();
    assertRequests(1);
  }

  @Test
  void thePreviousCloseIsThatOfTheLatestReplyAndABadOneSpoilsNoPrice() throws Exception {
    start("finnhub");
    assertThat(past("IBM").getPreviousCloseCents()).isZero();
    cents("IBM");
    assertThat(past("IBM").getPreviousCloseCents()).isEqualTo(262_84);
    assertThat(past("IBM").getPreviousCloseSeenMillis()).isEqualTo(ManualTime.START_MILLIS);
    assertRequests(1);

    for (String bad : List.of("null", "0", "-1", "'x'", "1e999999999", "1e-999999999", "{}")) {
      provider.answer("IBM", reply(200, "{'c':2,'t':1700000000,'pc':" + bad + "}"));
      proxy.time.pass(MINUTE);
      assertThat(cents("IBM")).isEqualTo(2_00);
      assertThat(past("IBM").getPreviousCloseCents()).isZero();
    }

    start("twelvedata");
    provider.answer(
        "F",
        reply(
            200,
            "{'currency':'USD','close':'9','previous_close':'8.995','last_quote_at':1700000000}"));
    cents("F");
    assertThat(past("F").getPreviousCloseCents()).isEqualTo(9_00);
  }

  @Test
  void theSimulatorsImitationHasAListAndAPreviousClose() throws Exception {
    Endpoint anyPort = new Endpoint("127.0.0.1", 0);
    try (QuoteSimulator simulator =
        QuoteSimulator.start(SimulatorOptions.standard(anyPort, 1).withDelayScale(0))) {
      start("finnhub", "--prices-url=http://" + simulator.serveHttp(anyPort));
      proxy.time.pass(System.currentTimeMillis() - ManualTime.START_MILLIS + DAY);
      proxy.proxy().startDisplay();

      assertThat(cents("CROX")).isEqualTo(past("CROX").getPreviousCloseCents());
      await().until(() -> parts(0).get(0).getCompaniesCount() > 0);
      assertThat(simulator.hits()).isEqualTo(1);
    }
  }
}
