package io.rialto.client.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import io.rialto.client.browser.Chromium;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.Nodes;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.calls.OrderPage;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The search, companies' names and the Market in a real browser, against a scripted node. */
@Timeout(240)
@Tag("full")
@Tag("suite-console")
class MarketPageTest {
  private static final long NOW = System.currentTimeMillis();

  private static final String ACCOUNT =
      """
      {"life": "1", "logIndex": 9, "logTime": NOW,
       "quotes": [{"symbol": "EVIL", "price": "110.00", "time": NOW, "sourceTime": 0}],
       "accounts": [{"cash": "9000.00", "available": "9000.00", "reserved": "0.00", "holdings": [
         {"symbol": "EVIL", "shares": 7, "available": 7, "reserved": 0, "cost": "700.00"}]}]}
      """
          .replace("NOW", Long.toString(NOW));

  @AutoClose private static Chromium chromium;

  private final List<String> complaints = new ArrayList<>();
  private final List<QueryRequest> asked = new CopyOnWriteArrayList<>();
  private volatile Rules rules = Rules.getDefaultInstance();
  private ScriptedNode node;
  private ConsoleServer server;
  private Page page;
  private Locator field;
  private Locator options;

  @BeforeAll
  static void startBrowser() throws IOException {
    chromium = Chromium.start();
  }

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    simulate("market");
    node.queries = query -> CompletableFuture.completedFuture(answer(query));
    node.refusal = () -> Reply.newBuilder().setPriceCents(111_00).setQuoteTimeMillis(NOW).build();
    server =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
    page =
        chromium
            .browser()
            .newPage(new Browser.NewPageOptions().setViewportSize(1366, 768).setHasTouch(true));
    page.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
    page.onPageError(complaints::add);
    page.routeWebSocket(Pattern.compile("/account"), feed -> feed.send(ACCOUNT));
    field = page.locator(".ticket [name=symbol]");
    options = page.locator("[role=option]");
  }

  @AfterEach
  void close() {
    page.close();
    server.close();
    node.close();
    assertThat(complaints).isEmpty();
  }

  private void simulate(String model) {
    NodeStatus.Builder status = Nodes.status("n1", 9, Role.LEADER, "").setSymbols(Symbols.EXCHANGE);
    status.getQuotesBuilder().getHealthBuilder().setSourceName("quote-server").setPriceModel(model);
    node.status = status.build();
  }

  private QueryReply answer(QueryRequest query) {
    asked.add(query);
    if (ScriptedMarket.isFor(query)) {
      return ScriptedMarket.reply(ScriptedMarket.answer(query, NOW));
    }
    Portfolio.Builder portfolio = Portfolio.newBuilder().setValueCents(9_770_00);
    portfolio
        .addPositionsBuilder()
        .setSymbol("EVIL")
        .setShares(7)
        .setPriceCents(110_00)
        .setPriceTimeMillis(NOW)
        .setValueCents(770_00);
    OrderPage.Builder orders = OrderPage.newBuilder();
    orders
        .addOrdersBuilder()
        .setId("1")
        .setSymbol("EVIL")
        .setSide("buy")
        .setType("limit")
        .setShares(1);
    Message body =
        switch (ScriptedMarket.method(query)) {
          case "GetPortfolio" -> portfolio.build();
          case "ListOrders" -> orders.build();
          case "GetRules" -> rules;
          default -> Rules.getDefaultInstance();
        };
    return ScriptedMarket.reply(body);
  }

  private List<String> methods() {
    return asked.stream().map(ScriptedMarket::method).toList();
  }

  private void openTicket() {
    page.navigate(server.address() + "#trade/gus");
    assertThat(field).hasAttribute("role", "combobox");
    page.fill("[name=quantity]", "2");
  }

  /** Keeps each search from the console until the test lets it go on. */
  private List<Route> holdSearches() {
    List<Route> held = new ArrayList<>();
    page.route(
        "**/call/method",
        call -> {
          if (call.request().postData().contains("SearchCompanies")) {
            held.add(call);
          } else {
            call.resume();
          }
        });
    return held;
  }

  private void checkScreen() throws IOException {
    assertThat(page.evaluate("document.documentElement.scrollWidth"))
        .isEqualTo(page.viewportSize().width);
    assertThat(
            page.evaluate(
                "[...document.querySelectorAll('.panel')].filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.className)"))
        .isEqualTo(List.of());
    assertThat(page.locator("img")).hasCount(0);
    assertThat(Chromium.faults(page)).isEmpty();
  }

  @Test
  void aNameThatIsSubmittedBeforeTheReplyIsNotTakenForASymbol() {
    List<Route> held = holdSearches();
    openTicket();
    field.fill("apple");
    page.locator("[name=quantity]").press("Enter");
    page.waitForCondition(() -> held.size() == 1);
    held.get(0).resume();

    assertThat(options).hasText(new String[] {"AAPL Apple", "Use APPLE as typed"});
    assertThat(field).isFocused();
    assertThat(node.requests).isEmpty();
    field.press("Enter");
    page.click(".ticket form .main");

    assertThat(page.locator(".review")).containsText("Buy 2 AAPL Apple");
    assertThat(page.locator(".review")).containsText("Simulated prices");
  }

  @Test
  void enterBeforeTheReplyTakesTheCompanyButNoneThatOnlyResemblesATicker() {
    List<Route> held = holdSearches();
    openTicket();
    field.fill("apple");
    field.press("Enter");
    page.waitForCondition(() -> held.size() == 1);
    held.get(0).resume();
    assertThat(field).hasValue("AAPL");

    field.fill("sney");
    field.press("Enter");
    page.waitForCondition(() -> held.size() == 2);
    held.get(1).resume();

    assertThat(page.locator(".ticket .matches")).containsText("Choose from this list first.");
    assertThat(options).hasText(new String[] {"DIS Walt Disney", "Use SNEY as typed"});
    assertThat(page.locator("[aria-selected=true]")).hasCount(0);
    assertThat(field).hasValue("sney");
  }

  @Test
  void aKnownTickerNeedsNoChoiceAndAnUnknownOneCanBeUsedAsTyped() {
    openTicket();
    page.locator("[name=quantity]").fill("3");
    field.pressSequentially("$dis\n");
    assertThat(page.locator(".review")).containsText("Buy 3 DIS Walt Disney");
    page.click(".review [aria-label=Back]");

    field.fill("appl");
    assertThat(options).hasCount(3);
    field.press("Escape");
    assertThat(field).hasAttribute("aria-expanded", "false");
    field.press("ArrowDown");
    field.press("ArrowUp");
    assertThat(page.locator("[aria-selected=true]")).hasText("Use APPL as typed");
    field.dispatchEvent("keydown", Map.of("key", "Enter", "isComposing", true));
    assertThat(field).hasValue("appl");
    field.press("Enter");
    page.click(".ticket form .main");

    assertThat(page.locator(".review"))
        .containsText("Buy 3 APPL No list of companies has this symbol.");
  }

  @Test
  void aLateReplyChangesNeitherTheListNorTheChoice() {
    List<Route> held = holdSearches();
    openTicket();
    field.fill("disney");
    page.waitForCondition(() -> held.size() == 1);
    field.fill("app");
    page.waitForCondition(() -> held.size() == 2);
    held.get(1).resume();
    assertThat(options).hasCount(3);

    page.waitForResponse(
            reply -> reply.request().equals(held.get(0).request()), held.get(0)::resume)
        .finished();
    field.fill("apple");
    page.waitForCondition(() -> held.size() == 3);
    assertThat(options).containsText(new String[] {"AAPL", "AMAT", "APP"});
    field.press("ArrowDown");
    field.press("ArrowDown");
    held.get(2).resume();

    assertThat(options.last()).hasText("Use APPLE as typed");
    field.press("Enter");
    assertThat(field).hasValue("AMAT");
  }

  @Test
  void matchesAppearAlsoAfterThePageHasStoppedWaitingForThem() {
    List<Route> held = holdSearches();
    openTicket();
    field.fill("walt dis");
    page.waitForCondition(() -> held.size() == 1);
    page.getByText("The search does not answer").waitFor();

    held.get(0).resume();

    assertThat(options).hasText(new String[] {"DIS Walt Disney"});
  }

  @Test
  void aFailedSearchBlocksNoOrder() {
    List<Route> held = holdSearches();
    openTicket();
    field.fill("xyz");
    field.press("Enter");
    page.waitForCondition(() -> held.size() == 1);

    held.get(0).fulfill(new Route.FulfillOptions().setStatus(503));

    assertThat(page.locator(".review h3")).hasText("Buy 2 XYZ");
  }

  @Test
  void aCompanysPageHasAnAddressAndLeadsToAnOrderWithoutAQuoteOrAPortfolio() {
    page.navigate(server.address() + "#market");
    assertThat(page.locator(".sectors h3")).hasText(new String[] {"Media", "Technology"});
    page.locator(".chips").getByText("Media").click();
    assertThat(page.locator(".companies li")).hasCount(2);
    assertThat(page.locator(".exchange .old")).hasCount(0);
    assertThat(page.locator(".companies li").first()).hasText("DIS Walt Disney 110.00 +10.00%");
    page.getByText("Walt Disney").click();
    page.getByText("Month").click();
    page.reload();

    assertThat(page.locator(".company")).containsText("+9.98% in 30 days, low 100.02, high 110.00");
    assertThat(page.locator(".legend li"))
        .containsText(new String[] {"Invented", "Simulated", "Quotes"});
    assertThat(page.locator(".company")).containsText("ends about a minute ago");
    page.getByText("Add to watchlist").click();
    page.getByLabel("Search companies").pressSequentially("amat\n");
    assertThat(page.locator(".company")).containsText("The price source did not answer");
    assertThat(page.locator(".plot")).hasCount(0);
    page.goBack();
    assertThat(page.locator("#company")).hasText("Walt Disney");
    assertThat(methods()).doesNotContain("GetPortfolio");

    page.click(".deal .buy");
    page.locator("[name=person]").pressSequentially("gus\n");
    assertThat(field).hasValue("DIS");
    assertThat(page.locator(".watchlist")).containsText("Walt Disney");
    assertThat(node.requests).isEmpty();
    assertThat(asked)
        .filteredOn(ScriptedMarket::isFor)
        .allMatch(query -> query.getConsistency() == Consistency.STALE);
  }

  @Test
  void aLongNameIsTextAndOverflowsNothing() throws IOException {
    openTicket();
    for (String part : List.of(".holdings", ".open-orders", ".watchlist", ".price-chart")) {
      assertThat(page.locator(part)).containsText(ScriptedMarket.HOSTILE_NAME);
      assertThat(page.locator(part + " .simulated")).isVisible();
    }
    checkScreen();

    page.setViewportSize(360, 740);
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    checkScreen();
    page.locator(".sections").getByText("Order").tap();
    field.fill("www");
    assertThat(options).hasCount(2);
    checkScreen();
    options.first().tap();
    page.tap(".ticket form .main");
    assertThat(page.locator(".review")).containsText(ScriptedMarket.HOSTILE_NAME);
    checkScreen();
    page.tap("nav [href='#market']");
    assertThat(page.locator(".market-head .simulated")).isVisible();
    assertThat(page.locator(".change .gain")).hasCount(4);
    checkScreen();
    page.tap("[href='#market/EVIL']");
    page.reload();
    assertThat(page.locator(".position dd"))
        .hasText(new String[] {"7", "100.00", "770.00", "+70.00 +10.00%"});
    assertThat(page.locator(".position")).containsText("Not filled yet: limit buy of 1 EVIL");
    assertThat(page.locator(".deal")).isInViewport();
    checkScreen();
  }

  @Test
  void aPhoneReadsOnlyThePricesThatItShowsAndTheLegacyModelIsExplained() {
    simulate("legacy");
    page.setViewportSize(360, 740);
    page.navigate(server.address() + "#trade/gus");
    assertThat(page.locator(".holdings")).containsText(ScriptedMarket.HOSTILE_NAME);
    assertThat(methods()).doesNotContain("GetPriceSeries");
    assertThat(page.locator(".watched li").first()).containsText("no price yet");

    page.locator(".sections").getByText("Watchlist").tap();
    assertThat(page.locator(".watched li").first()).containsText("+10.00%");
    page.locator(".sections").getByText("Order").tap();

    assertThat(page.locator(".price-chart")).containsText("jump by about a third each minute");
  }

  @Test
  void withoutALeaderOrAPriceSourceTheMarketStillExplainsItsPrices() {
    node.status = Nodes.status("n1", 9, Role.FOLLOWER, "").setSymbols(Symbols.EXCHANGE).build();
    page.navigate(server.address() + "#market");
    page.locator(".chips").getByText("Technology").click();

    assertThat(page.locator(".market-head .simulated")).isVisible();
    assertThat(page.locator(".exchange")).containsText("the change in 24 hours");
    assertThat(page.locator(".exchange .old")).containsText("the price source does not answer");
  }

  @Test
  void afterTheCloseThereIsNoMarket() {
    rules = Rules.newBuilder().setClosesMillis(NOW - 1).build();
    page.navigate(server.address() + "#market/DIS");

    assertThat(page.locator(".ranking")).isVisible();
    assertThat(page.locator("nav [href='#market']")).hasCount(0);
    assertThat(methods()).doesNotContain("GetPriceSeries");
  }
}
