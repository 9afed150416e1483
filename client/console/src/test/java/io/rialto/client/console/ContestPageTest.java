package io.rialto.client.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import io.rialto.client.browser.Chromium;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.Nodes;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.QuoteReply;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.ValueHistory;
import io.rialto.proto.cluster.QuoteFigures;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.shape.SymbolSpelling;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.WatchReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A contest's pages on a phone, against a scripted node. */
@Timeout(240)
@Tag("full")
@Tag("suite-console")
class ContestPageTest {
  private static final long DAY = 86_400_000;
  private static final long NOW = System.currentTimeMillis();

  /** The source spells the stock differently than its holder. */
  private static final String ACCOUNT =
      """
      {"life": "1", "logIndex": 9, "logTime": NOW,
       "quotes": [{"symbol": "BRK.B", "price": "400.00", "time": NOW, "sourceTime": 0}],
       "accounts": [{"cash": "9000.00", "available": "9000.00", "reserved": "0.00",
         "holdings": [{"symbol": "BRK-B", "shares": 7, "available": 7, "reserved": 0}]}]}
      """
          .replace("NOW", Long.toString(NOW));

  private static Chromium chromium;

  private final List<String> complaints = new ArrayList<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final Map<String, Message> replies = new ConcurrentHashMap<>();
  private ScriptedNode node;
  private ConsoleServer server;
  private Page page;

  @BeforeAll
  static void startBrowser() throws IOException {
    chromium = Chromium.start();
  }

  @AfterAll
  static void stopBrowser() {
    if (chromium != null) {
      chromium.close();
    }
  }

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.queries = this::answer;
    page =
        chromium
            .browser()
            .newPage(
                new Browser.NewPageOptions()
                    .setViewportSize(360, 740)
                    .setTimezoneId("America/New_York"));
    page.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
    page.onPageError(complaints::add);
  }

  @AfterEach
  void close() {
    page.close();
    server.close();
    node.close();
    assertThat(complaints).isEmpty();
  }

  private CompletableFuture<QueryReply> answer(QueryRequest query) {
    String method = query.getCall().getType().replaceAll(".*\\.|Request", "");
    boolean isFinal =
        method.equals("GetRanking")
            && query
                .getCall()
                .getBody()
                .endsWith(GetRankingRequest.newBuilder().setFinal(true).build().toByteString());
    asked.add(method);
    Message reply = replies.getOrDefault(isFinal ? "final" : method, Rules.getDefaultInstance());
    return CompletableFuture.completedFuture(
        QueryReply.newBuilder().setBody(reply.toByteString()).build());
  }

  private void open(int storageFormat, Rules.Builder rules, String view) throws IOException {
    replies.put(
        "GetRules",
        rules
            .setDeposits("administrators")
            .setStartingCashCents(1_000_00)
            .setFills("next-price")
            .setRanking("everyone")
            .build());
    node.status =
        Nodes.status("n1", 9, Role.LEADER, "")
            .setRowForm(storageFormat)
            .setSymbols(Symbols.EXCHANGE)
            .setQuotes(QuoteFigures.newBuilder().setFetched(9))
            .build();
    server =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
    page.navigate(server.address() + view);
  }

  private void openAccount(int storageFormat, Rules.Builder rules) throws IOException {
    page.routeWebSocket(Pattern.compile("/account"), feed -> feed.send(ACCOUNT));
    open(storageFormat, rules, "#trade/gus");
  }

  private Command sent() {
    page.waitForCondition(() -> !node.requests.isEmpty());
    return node.requests.get(0).getCommand();
  }

  private static RankingPage.Builder ranking(String first, String warning) {
    RankingPage.Builder ranking =
        RankingPage.newBuilder()
            .setTotal(1)
            .setWarningsTotal(1)
            .setPreviousClosingMillis(NOW - DAY);
    ranking
        .addAccountsBuilder()
        .setRank(1)
        .setPreviousRank(3)
        .setProfitChangeCents(12_50)
        .getPortfolioBuilder()
        .setUser(first);
    ranking.addWarningsBuilder().setSymbol("FB").setReason(warning).setPriceCents(190_00);
    return ranking;
  }

  @Test
  void theAdministratorLandsOnTheRankingAndIsToldOfDroppedStocks() throws IOException {
    replies.put("GetRanking", ranking("ann", "dropped").build());
    open(8, Rules.newBuilder().setClosesMillis(NOW + 9 * DAY), "");

    assertThat(page.locator("#hours")).containsText("in 9 days");
    assertThat(page.locator("#warnings"))
        .containsText(Pattern.compile("1 held stock.*Dropped.*FB", Pattern.DOTALL));
    assertThat(page.locator("[data-heading=Change]")).hasText("+12.50 ▲2");
    page.click("#dropped a");
    page.getByLabel("Settle FB").click();
    assertThat(page.getByLabel("Delisted symbol")).hasValue("FB");
  }

  @Test
  void theRankingIsProvisionalUntilTheLastPriceIsDecided() throws IOException {
    ClosingPage.Builder closing = ClosingPage.newBuilder();
    closing
        .getClosingBuilder()
        .setFinal(true)
        .setStatus("pricing")
        .setSymbols(90)
        .setWaitingSymbols(2);
    closing.addPricesBuilder().setSymbol("FB").setProblem("UNKNOWN_SYMBOL");
    closing.addPricesBuilder().setSymbol("KO");
    replies.put("GetClosing", closing.build());
    replies.put("GetRanking", ranking("ann", "dropped").build());
    open(8, Rules.newBuilder().setClosesMillis(NOW - 1), "");

    assertThat(page.locator("#ranking")).hasText("Provisional ranking");
    assertThat(page.locator("#closing")).containsText("88 of 90 stocks");
    page.getByText("Decide price").click();
    page.fill("dialog input", "190");
    page.click("dialog .main");
    assertThat(sent())
        .isEqualTo(
            Commands.call(
                "admin",
                SetClosingPriceRequest.newBuilder().setSymbol("FB").setPriceCents(190_00).build()));

    Closing stored = closing.getClosingBuilder().setStatus("stored").build();
    replies.put("final", ranking("bob", "decided").setClosing(stored).build());
    replies.put("GetClosing", closing.build());

    assertThat(page.locator("#ranking")).hasText("Final ranking");
    assertThat(page.locator("[data-heading=Account]")).hasText("bob");
    assertThat(page.locator("#warnings")).containsText("administrator: FB (190.00)");
    assertThat(download("Download CSV").path()).content().contains("bob");
    assertThat(download("Download all holdings").path()).content().startsWith("user,");
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
    assertThat(Chromium.faults(page)).isEmpty();
  }

  private Download download(String button) {
    return page.waitForDownload(() -> page.getByText(button).click());
  }

  @Test
  void theFormSendsOnlyTheTimesThatChangedInTheBrowsersZone() throws IOException {
    open(8, Rules.newBuilder().setOpensMillis(DAY + 1_234), "#rules");

    page.getByLabel("Closes").fill("2030-04-12T16:05");
    page.getByLabel("Daily closing").fill("17:00-05:00");
    page.getByText("Save rules").click();
    page.click("dialog .main");

    assertThat(sent())
        .isEqualTo(
            Commands.call(
                "admin",
                SetRulesRequest.newBuilder()
                    .setClosesMillis(Instant.parse("2030-04-12T20:05:00Z").toEpochMilli())
                    .setDailyClosing("17:00-05:00")
                    .build()));
  }

  @Test
  void theChartHasEachKnownValueAndTheTicketKnowsTheHours() throws IOException {
    ValueHistory.Builder values = ValueHistory.newBuilder();
    values
        .addValuesBuilder()
        .setTimeMillis(NOW - 3 * DAY)
        .getPortfolioBuilder()
        .setValueCents(990_00);
    values.addValuesBuilder().setTimeMillis(NOW - 2 * DAY).getPortfolioBuilder().setUser("gus");
    values
        .addValuesBuilder()
        .setTimeMillis(NOW - DAY)
        .getPortfolioBuilder()
        .setValueCents(1_010_00);
    replies.put("ListValues", values.build());
    replies.put("GetPortfolio", Portfolio.newBuilder().setValueCents(1_025_00).build());
    openAccount(8, Rules.newBuilder().setOpensMillis(NOW + 4 * DAY));

    assertThat(page.locator(".value-chart"))
        .containsText("2 closings and now, low 990.00, high 1,025.00");
    assertThat(page.locator(".ticket .fault"))
        .hasText(Pattern.compile("Trading opens on .*, in 4 days"));
    assertThat(page.locator(".ticket .main")).isDisabled();
  }

  @Test
  void everySpellingHasTheStocksPriceAndShares() throws IOException {
    replies.put("GetQuote", QuoteReply.newBuilder().setUnusableReason("UNKNOWN_SYMBOL").build());
    openAccount(8, Rules.newBuilder());
    page.locator(".sections").getByText("Order").click();
    page.check("[name=side][value=SELL]");
    page.fill(".ticket [name=symbol]", "NYSE:BRK/B");
    page.getByText("Sell all 7").click();
    assertThat(page.locator("#estimate")).hasText("2,800.00");
    assertThat(page.locator(".ticket .caution")).containsText("has dropped NYSE:BRK/B");

    List<String> parts =
        List.of("brk", "B", "US", "NYSE", "ARCA", "CBOE", "IEX", "XNAS", ".", ":", "/", "-");
    Random random = new Random(1);
    List<String> symbols =
        Stream.generate(
                () ->
                    random
                        .ints(1 + random.nextInt(7), 0, parts.size())
                        .mapToObj(parts::get)
                        .collect(Collectors.joining()))
            .limit(3_000)
            .toList();
    assertThat(
            page.evaluate("async (all) => all.map((await import('/stocks.js')).stockOf)", symbols))
        .isEqualTo(symbols.stream().map(SymbolSpelling::canonical).toList());
  }

  @Test
  void inFormatSevenAContestAsksForNoClosingAndShowsNoCost() throws IOException {
    openAccount(7, Rules.newBuilder());
    assertThat(page.locator(".price-chart")).containsText("No price yet");
    page.click("nav [href='#ranking']");
    assertThat(page.locator(".ranking")).containsText("No accounts yet");
    page.click("nav [href='#rules']");
    assertThat(page.getByLabel("Starting cash")).hasValue("1,000.00");
    assertThat(page.getByLabel("Closes")).hasCount(0);
    page.click("nav [href='#cluster']");
    assertThat(page.locator("#fetched")).hasText("9");
    assertThat(page.locator(".price-source")).not().containsText("Cost");
    assertThat(asked).contains("GetRanking").doesNotContain("GetClosing", "ListValues");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "setTimeout(() => this.dispatchEvent(new Event('close')))",
        "throw new Error()"
      })
  void thePagePollsIfItsSocketsHangFailOrAreForbidden(String fate) throws IOException {
    page.addInitScript(
        "WebSocket = class extends EventTarget { close() {} constructor() { super(); "
            + fate
            + " } }");
    node.changes = accountAt(9, 5_00);
    open(7, Rules.newBuilder(), "#trade/gus");
    assertThat(page.locator("#link")).hasText("live");
    assertThat(page.locator(".figures")).containsText("cash 5.00");

    node.changes = accountAt(10, 6_00);

    assertThat(page.locator(".figures")).containsText("cash 6.00");
    assertThat(node.watches)
        .anyMatch(watch -> watch.getAfterLogIndex() == 9 && watch.getClusterLife() == -1);
  }

  /** In two parts, of which the second has the account. */
  private static List<WatchReply> accountAt(long logIndex, long cents) {
    WatchReply.Builder reply = WatchReply.newBuilder().setLogIndex(logIndex).setClusterLife(-1);
    WatchReply first = reply.clone().setGoesOn(true).build();
    reply.addAccountsBuilder().setUser("gus").setCashCents(cents);
    return List.of(first, reply.build());
  }
}
