package io.rialto.client.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.rialto.client.console.ScriptedContest.CLOSES;
import static io.rialto.client.console.ScriptedContest.DAY;
import static io.rialto.client.console.ScriptedContest.FRIDAY;
import static io.rialto.client.console.ScriptedContest.HOUR;
import static io.rialto.client.console.ScriptedContest.OPENS;
import static io.rialto.client.console.ScriptedContest.THURSDAY;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.rialto.client.browser.Chromium;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.Nodes;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.proto.calls.BuyingPower;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.OrderPage;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.QuoteReply;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.calls.SplitWarning;
import io.rialto.proto.calls.ValueHistory;
import io.rialto.proto.cluster.QuoteFigures;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.shape.CommandShape;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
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

  @AutoClose private static Chromium chromium;

  private final List<String> complaints = new ArrayList<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final Map<String, Message> replies = new ConcurrentHashMap<>();
  private volatile long logTimeMillis = NOW;
  private ScriptedNode node;
  private ConsoleServer server;
  private Page page;

  @BeforeAll
  static void startBrowser() throws IOException {
    chromium = Chromium.start();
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
                    .setHasTouch(true)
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
    if (ScriptedMarket.isFor(query)) {
      return CompletableFuture.completedFuture(
          ScriptedMarket.reply(ScriptedMarket.answer(query, logTimeMillis)));
    }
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

  private void open(Rules.Builder rules, String view) throws IOException {
    replies.put(
        "GetRules",
        rules
            .setDeposits("administrators")
            .setStartingCashCents(ScriptedContest.CASH_CENTS)
            .setFills("next-price")
            .setRanking("everyone")
            .build());
    node.status =
        Nodes.status("n1", 9, Role.LEADER, "")
            .setSymbols(Symbols.EXCHANGE)
            .setQuotes(QuoteFigures.newBuilder().setFetched(9))
            .build();
    server =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
    page.navigate(server.address() + view);
  }

  private void openAccount(Rules.Builder rules) throws IOException {
    page.routeWebSocket(Pattern.compile("/account"), feed -> feed.send(ACCOUNT));
    open(rules, "#trade/gus");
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
            .setBaselineClosingMillis(NOW - DAY);
    ranking
        .addAccountsBuilder()
        .setRank(1)
        .setBaselineRank(3)
        .setBaselineProfitChangeCents(12_50)
        .getPortfolioBuilder()
        .setUser(first);
    ranking.addWarningsBuilder().setSymbol("FB").setReason(warning).setPriceCents(190_00);
    return ranking;
  }

  @Test
  void theAdministratorLandsOnTheRankingAndIsToldOfDroppedStocks() throws IOException {
    replies.put("GetRanking", ranking("ann", "dropped").build());
    open(Rules.newBuilder().setClosesMillis(NOW + 9 * DAY), "");

    assertThat(page.locator("#time-left")).hasText("Time left 9 days");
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
    open(Rules.newBuilder().setClosesMillis(NOW - 1), "");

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

  private void answerCall(String call, String json) {
    page.route("**/call/" + call, route -> route.fulfill(new Route.FulfillOptions().setBody(json)));
  }

  private void visit(String user, long nowMillis, String view) throws IOException {
    logTimeMillis = nowMillis;
    String role = user.equals("root") ? "administrator" : "trader";
    answerCall(
        "who", "{\"isClosed\": true, \"user\": \"%s\", \"role\": \"%s\"}".formatted(user, role));
    // Playwright's imitation of a socket throws if it is closed early, as after a login.
    page.addInitScript("WebSocket = undefined");
    answerCall("account", "{\"messages\": [" + ScriptedContest.account(nowMillis) + "]}");
    open(ScriptedContest.rules(), view);
  }

  /** On a laptop and on a phone. {@code -Drialto.screenshots=FOLDER} keeps pictures. */
  private void checkScreen(String name) throws IOException {
    String folder = System.getProperty("rialto.screenshots");
    for (int width : new int[] {1366, 360}) {
      page.setViewportSize(width, 740);
      if (folder != null) {
        page.screenshot(
            new Page.ScreenshotOptions().setPath(Path.of(folder, name + "-" + width + ".png")));
      }
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(width);
    }
    assertThat(Chromium.faults(page)).isEmpty();
  }

  @Test
  void beforeTheOpenAStudentSeesWhenItIsAndOneFirstStep() throws IOException {
    replies.put("GetRanking", ScriptedContest.ranking(200_00, 0).build());
    visit("gus", OPENS - 4 * DAY, "");

    assertThat(page.locator(".scoreboard dl > div"))
        .hasText(new String[] {"Trading opens in 4 days", "Traders 20"});
    assertThat(page.locator("nav a")).hasText(new String[] {"Trade", "Market", "Ranking"});
    assertThat(page.innerText("main")).containsOnlyOnce("100,000.00");
    checkScreen("before");
    page.getByText("Look up a stock").click();
    assertThat(page.getByLabel("Company or symbol to add")).isFocused();
    assertThat(page.locator(".first-step")).isHidden();
    page.keyboard().type("$aapl\n");
    assertThat(page.locator(".ticket [name=symbol]")).hasValue("AAPL");
    page.navigate(server.address() + "#cluster");
    assertThat(page.locator(".verdict")).isVisible();
  }

  @Test
  void anOrdinaryWaitForThePriceBudgetIsAnEstimateAndALongOneIsTrouble() throws IOException {
    OrderPage.Builder orders = OrderPage.newBuilder();
    orders
        .addOrdersBuilder()
        .setId("1")
        .setSymbol("AAPL")
        .setSide("buy")
        .setType("market")
        .setShares(1)
        .setStatus("open")
        .setNextPrice(true)
        .setCreatedMillis(THURSDAY);
    replies.put("ListOrders", orders.build());
    replies.put("GetPortfolio", ScriptedContest.portfolio(206_00, THURSDAY).build());
    String missing =
        "{\"missing\": [{\"symbol\": \"AAPL\", \"reason\": \"BUDGET\", \"text\": \"no budget\", \"since\": %d}]}";
    answerCall("missing-prices", missing.formatted(THURSDAY));
    visit("gus", THURSDAY + 1, "#trade");

    assertThat(page.locator(".open-orders")).containsText("fills in a minute or two");
    assertThat(page.locator(".open-orders .old, #outage")).hasCount(0);

    answerCall("missing-prices", missing.formatted(THURSDAY - HOUR));
    assertThat(page.locator(".open-orders .old")).hasText("Not checked: no budget");
  }

  @Test
  void aLookupThatWaitsSaysWhy() throws IOException {
    List<Route> held = new ArrayList<>();
    page.route("**/call/command", held::add);
    replies.put("GetRanking", ScriptedContest.ranking(200_00, 0).build());
    visit("gus", OPENS - 4 * DAY, "");
    page.getByText("Look up a stock").click();
    page.getByLabel("Quote AAPL").click();

    assertThat(page.locator("main")).containsText("Waiting for the price of AAPL. It has not");
    answerCall("command", "{\"kind\": \"retry\", \"message\": \"OVERLOADED: too many lookups\"}");
    held.get(0)
        .fulfill(new Route.FulfillOptions().setBody("{\"kind\": \"retry\", \"message\": \"\"}"));
    assertThat(page.locator("main")).containsText("price of AAPL: too many lookups.");
  }

  @Test
  void onAnEveningAStudentSeesTheDaysChangeAndNoWarning() throws IOException {
    RankingPage.Builder ranking = ScriptedContest.ranking(206_00, THURSDAY).setWarningsTotal(1);
    ranking.addWarningsBuilder().setSymbol("AAPL").setReason("stale").setMarketClosed(true);
    ValueHistory values = ScriptedContest.values(206_00, THURSDAY).build();
    replies.put("GetRanking", ranking.build());
    replies.put("ListValues", values);
    replies.put("GetPortfolio", ScriptedContest.portfolio(206_00, THURSDAY).build());
    visit("gus", THURSDAY + 3 * HOUR, "");

    assertThat(page.locator("#place")).hasText("Your rank 15th of 20");
    assertThat(page.locator("#value-chart")).containsText("+390.00 since Wed 17:00");
    assertThat(page.locator(".summary")).containsText("prices at Thu 16:00");
    assertThat(page.locator(".old")).hasCount(0);
    page.locator(".value-chart .plot").tap(new Locator.TapOptions().setPosition(1, 40));
    assertThat(page.locator(".readout")).hasText("99,520.00 on 1 Apr, 17:00");
    checkScreen("evening");

    page.click("nav [href='#ranking']");
    assertThat(page.locator("#priced-at")).hasText("Prices at Thu 16:00");
    assertThat(page.locator("#warnings, .old")).hasCount(0);
    assertThat(page.locator("tr:has(.you) [data-heading=Change]")).hasText("+390.00 ▲1");
    assertThat(page.locator(".you")).isInViewport();
    assertThat(page.getByText("maya")).isInViewport();
    checkScreen("evening-ranking");
  }

  private void storeFinal(int storageFormat, long priceCents, int corrections) {
    ClosingPage.Builder closing = ScriptedContest.closing("stored");
    closing
        .getClosingBuilder()
        .setCorrections(corrections)
        .setCorrectedMillis(corrections == 0 ? 0 : CLOSES + DAY);
    ValueHistory.Builder values = ScriptedContest.values(priceCents, FRIDAY);
    if (storageFormat >= 9) {
      values.setFinalPortfolio(ScriptedContest.portfolio(priceCents, FRIDAY));
    }
    replies.put("ListValues", values.build());
    replies.put(
        "final",
        ScriptedContest.ranking(priceCents, FRIDAY).setClosing(closing.getClosing()).build());
    replies.put("GetClosing", closing.build());
  }

  /** A final ranking that was stored in storage format 8 has no holdings. */
  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void afterTheCloseEveryFigureIsFinalAndNothingOffersToTrade(int storageFormat)
      throws IOException {
    storeFinal(storageFormat, 210_00, 0);
    replies.put("GetPortfolio", ScriptedContest.portfolio(206_00, FRIDAY + 3 * DAY).build());
    visit("gus", CLOSES + 3 * DAY, "#trade");

    assertThat(page.locator("#winner")).hasText("Winner maya");
    assertThat(page.locator("tr:has(.you)")).containsText("103,000.00");
    page.click("nav [href='#portfolio']");
    assertThat(page.locator("#total")).hasText("103,000.00");
    assertThat(page.locator("main")).not().containsText(Pattern.compile("206.00|101,800|Sell|Buy"));
    assertThat(page.locator("main form")).hasCount(0);
    assertThat(page.locator(".holdings").getByText("210.00")).hasCount(storageFormat == 8 ? 0 : 1);
    checkScreen("after-portfolio-" + storageFormat);
    if (storageFormat == 9) {
      storeFinal(storageFormat, 211_00, 1);
      assertThat(page.locator("#corrected")).containsText("corrected on 11 May, 16:05");
      assertThat(page.locator("#total")).hasText("103,300.00");
      page.click("nav [href='#ranking']");
      assertThat(page.locator("tr:has(.you)")).containsText("103,300.00");
      checkScreen("after");
    }
  }

  @Test
  void aSplitWarnsOfAnUnhaltedMoveBeforeItIsConfirmed() throws IOException {
    SplitWarning.Builder warning = SplitWarning.newBuilder();
    warning
        .getBoughtAfterMoveBuilder()
        .setTimeMillis(FRIDAY)
        .setFromPriceCents(100_00)
        .setToPriceCents(49_51);
    replies.put("GetSplitWarning", warning.build());
    visit("root", FRIDAY, "#rules");

    page.getByLabel("Symbol to split").fill("NVDA");
    page.getByLabel("Ratio").fill("2:1");
    page.keyboard().press("Enter");
    assertThat(page.locator("dialog")).containsText("bought after the move from 100.00 to 49.51");
    checkScreen("split-warning");
    assertThat(node.requests).isEmpty();
  }

  @Test
  void theValueChartLeavesOutClosingsFromBeforeAReset() throws IOException {
    ValueHistory.Builder values = ValueHistory.newBuilder();
    for (int resets = 0; resets < 2; resets++) {
      values
          .addValuesBuilder()
          .setTimeMillis(NOW - (2 - resets) * DAY)
          .getPortfolioBuilder()
          .setValueCents(1_010_00)
          .setResets(resets);
    }
    replies.put("ListValues", values.build());
    replies.put(
        "GetPortfolio", Portfolio.newBuilder().setValueCents(1_025_00).setResets(1).build());
    openAccount(Rules.newBuilder().setOpensMillis(NOW - 4 * DAY));

    assertThat(page.locator(".value-chart .range")).containsText("1 closing and now");
  }

  @Test
  void aSetOfPricesIsAcceptedInOneStepAndAHaltOffersItsSplit() throws IOException {
    ClosingPage.Builder closing = ScriptedContest.closing("pricing");
    closing.getClosingBuilder().setWaitingSymbols(7);
    for (ClosingPrice.Builder price : closing.getPricesBuilderList()) {
      price
          .setProblem("AFTER_CLOSE")
          .setPriceTimeMillis(FRIDAY + 66 * HOUR)
          .setPreviousPriceCents(price.getPriceCents() - 4_00)
          .setPreviousPriceTimeMillis(FRIDAY);
    }
    closing.getPricesBuilder(2).setProblem("UNKNOWN_SYMBOL");
    closing.getPricesBuilder(3).setProblem("OLDER_THAN_FILL");
    closing.getPricesBuilder(6).setProblem("SYMBOL_HALTED").setPriceCents(49_51);
    HaltPage.Builder halts = HaltPage.newBuilder();
    halts
        .addHaltsBuilder()
        .setSymbol("NVDA")
        .setReason("move")
        .setSinceMillis(FRIDAY)
        .setFromPriceCents(100_00)
        .setToPriceCents(49_51);
    replies.put("ListHalts", halts.build());
    replies.put("GetClosing", closing.build());
    replies.put("GetRanking", ScriptedContest.ranking(210_00, FRIDAY).build());
    visit("root", CLOSES + 3 * DAY, "");

    assertThat(page.locator(".price-sets tbody th"))
        .hasText(new String[] {"AAPL", "AMZN", "MSFT", "NFLX"});
    assertThat(page.locator(".price-sets td"))
        .containsText(new String[] {"206.00 10 May", "210.00 13 May"});
    assertThat(page.locator("#closing li"))
        .containsText(new String[] {"FB has been dropped", "KO has filled an order"});
    assertThat(page.locator("#closing tr:has-text('Resume')")).containsText("100.00 → 49.51");
    checkScreen("admin-waiting");
    page.getByText("Accept previous prices").click();
    assertThat(sent())
        .isEqualTo(
            Commands.call(
                "root", CorrectRankingRequest.newBuilder().setAccept("previous").build()));

    page.getByLabel("Decide price of NVDA").click();
    assertThat(page.locator("dialog")).containsText("enter the split instead");
    page.keyboard().press("Escape");
    node.requests.clear();
    page.getByLabel("Split NVDA").click();
    page.getByLabel("Ratio").fill("2:1");
    page.getByText("Continue").click();
    page.click("dialog[aria-label='Split NVDA 2:1?'] .main");
    assertThat(SplitSymbolRequest.parseFrom(sent().getCall().getBody()).getNewShares())
        .isEqualTo(2);
  }

  @Test
  void pricesAndUsersAreCorrectedAsOneChange() throws IOException {
    ClosingPage closing = ScriptedContest.closing("stored").build();
    RankingPage.Builder ranking =
        ScriptedContest.ranking(210_00, FRIDAY).setClosing(closing.getClosing());
    ranking.addWarningsBuilder().setSymbol("NFLX").setReason("unconfirmed");
    ranking.addWarningsBuilder().setSymbol("NVDA").setReason("split");
    replies.put("final", ranking.setWarningsTotal(2).addLeftOut("carol").build());
    replies.put("GetClosing", closing);
    visit("root", CLOSES + DAY, "");
    assertThat(page.locator("#warnings p"))
        .containsText(new String[] {"fetching stopped", "price of a new share"});

    page.getByText("Correct ranking").click();
    page.getByLabel("New price of NFLX").fill("$900");
    page.getByLabel("New price of FB").fill("0");
    page.getByLabel("Leave out bob2").check();
    page.getByLabel("Put back carol").check();
    checkScreen("admin-correct");
    page.getByLabel("New price of KO").fill("-1");
    page.click("dialog .main");
    assertThat(page.locator("dialog .fault")).containsText("KO: ");
    page.getByLabel("New price of KO").clear();
    page.click("dialog .main");

    CorrectRankingRequest.Builder expected =
        CorrectRankingRequest.newBuilder().addLeaveOut("bob2").addPutBack("carol");
    expected.addPricesBuilder().setSymbol("NFLX").setPriceCents(900_00);
    expected.addPricesBuilder().setSymbol("FB").setPriceCents(0);
    assertThat(sent()).isEqualTo(Commands.call("root", expected.build()));
  }

  private List<String> userFaults(List<String> names) {
    Object faults =
        page.evaluate("async (all) => all.map((await import('/account.js')).userFault)", names);
    return ((List<?>) faults).stream().map(Object::toString).toList();
  }

  @Test
  void aSuggestedNameIsValid() throws IOException {
    open(Rules.newBuilder(), "#rules");
    Random random = new Random(1);
    assertThat(userFaults(List.of("José O’Neil")).get(0)).endsWith("Try Jose_O'Neil");
    List<String> names =
        Stream.generate(() -> "é" + new String(random.ints(99, 1, 0x250).toArray(), 0, 99))
            .limit(200)
            .toList();
    assertThat(userFaults(names))
        .allMatch(fault -> CommandShape.checkUser(fault.replaceFirst(".* Try ", "")).isEmpty());
  }

  private Download download(String button) {
    return page.waitForDownload(() -> page.getByText(button).click());
  }

  @Test
  void theFormSendsOnlyTheTimesThatChangedInTheBrowsersZone() throws IOException {
    open(Rules.newBuilder().setOpensMillis(DAY + 1_234), "#rules");

    page.getByLabel("Closes").fill("2030-04-12T16:05");
    page.getByLabel("Daily closing").fill("4:30");
    page.getByText("Save rules").click();
    assertThat(page.locator("#said")).containsText("Daily closing: Enter a time such as");
    assertThat(page.locator("form[data-paused]")).hasCount(0);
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
  void theRulesHaveANameAndALimitAndFoldAwayTheOperatorsSettings() throws IOException {
    open(Rules.newBuilder(), "#rules");

    page.getByLabel("Contest name").fill("The <b>Cup</b>");
    page.getByLabel("Limit for one stock").fill("25 %");
    assertThat(page.getByLabel("Client id retention")).isHidden();
    page.getByText("Save rules").click();
    assertThat(page.locator("dialog")).containsText("none → The <b>Cup</b>");
    page.click("dialog .main");

    assertThat(sent())
        .isEqualTo(
            Commands.call(
                "admin",
                SetRulesRequest.newBuilder()
                    .setContestName("The <b>Cup</b>")
                    .setPositionLimitPercent(25)
                    .build()));
  }

  private void enterLimitBuyOfAHeldStock() {
    page.locator(".sections").getByText("Watchlist").click();
    page.locator(".watchlist .symbol").getByText("BRK-B").click();
    page.check("[name=type][value=limit]");
    page.fill(".ticket [name=limit]", "300");
    page.fill(".ticket [name=quantity]", "5");
  }

  @Test
  void theTicketSaysHowManySharesFit() throws IOException {
    replies.put(
        "GetBuyingPower",
        BuyingPower.newBuilder()
            .setShares(4)
            .setLimitedBy("position_limit")
            .setPositionRoomCents(1_200_00)
            .build());
    openAccount(Rules.newBuilder().setPositionLimitPercent(4));
    enterLimitBuyOfAHeldStock();

    assertThat(page.locator(".ticket .fault"))
        .hasText(
            "This order is too large. The limit for one stock is 4,000.00, and 1,200.00 is left for BRK-B.");
    assertThat(page.locator(".ticket .main")).isDisabled();
    page.getByLabel("Enter 4 shares").click();
    assertThat(page.locator(".ticket [name=quantity]")).hasValue("4");
    assertThat(page.locator(".ticket .main")).isEnabled();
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
    openAccount(Rules.newBuilder().setOpensMillis(NOW + 4 * DAY));

    assertThat(page.locator(".value-chart"))
        .containsText("2 closings and now, low 990.00, high 1,025.00");
    assertThat(page.locator(".ticket .next"))
        .hasText(Pattern.compile("Trading opens on .*, in 4 days"));
    assertThat(page.locator(".ticket .main")).isDisabled();
  }

  @Test
  void everySpellingHasTheStocksPriceAndShares() throws IOException {
    replies.put("GetQuote", QuoteReply.newBuilder().setUnusableReason("UNKNOWN_SYMBOL").build());
    openAccount(Rules.newBuilder());
    page.locator(".sections").getByText("Order").click();
    page.check("[name=side][value=SELL]");
    page.fill(".ticket [name=symbol]", "$nyse:BRK/B");
    // The list of matches would cover the button.
    page.keyboard().press("Escape");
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
  void aContestShowsNoCost() throws IOException {
    openAccount(Rules.newBuilder());
    assertThat(page.locator(".scoreboard")).isVisible();
    page.click("nav [href='#cluster']");
    assertThat(page.locator("#fetched")).hasText("9");
    assertThat(page.locator(".price-source")).not().containsText("Cost");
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
    open(Rules.newBuilder(), "#trade/gus");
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
