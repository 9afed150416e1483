package io.rialto.client.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.BoundingBox;
import io.rialto.client.browser.Chromium;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.Nodes;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.OrderPage;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The Trade tab in a real browser, with prices and ages that a cluster would need hours for. */
@Timeout(240)
@Tag("full")
@Tag("suite-console")
class TradePageTest {
  private static final long NOW = 1_800_000_000_000L;

  /** AAPL was last fetched five minutes ago. All KO is reserved. */
  private static final String ACCOUNT =
      """
      {"life": "1", "logIndex": 9, "logTime": 1800000000000,
       "quotes": [{"symbol": "AAPL", "price": "187.44", "time": 1799999700000, "sourceTime": 0}],
       "accounts": [{"cash": "9000.00", "available": "9000.00", "reserved": "0.00", "holdings": [
         {"symbol": "AAPL", "shares": 100, "available": 100, "reserved": 0},
         {"symbol": "KO", "shares": 0, "available": 0, "reserved": 100}]}]}
      """;

  @AutoClose private static Chromium chromium;

  private final List<String> complaints = new ArrayList<>();
  private volatile List<String> ordered = List.of("AAPL", "APPL", "KO");
  private ScriptedNode node;
  private ConsoleServer server;
  private Page page;

  @BeforeAll
  static void startBrowser() throws IOException {
    chromium = Chromium.start();
  }

  @AfterEach
  void close() {
    page.close();
    server.close();
    node.close();
    assertThat(complaints).isEmpty();
  }

  private void open() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.status = Nodes.status("n1", 9, Role.LEADER, "").setSymbols(Symbols.EXCHANGE).build();
    node.queries =
        query ->
            CompletableFuture.completedFuture(
                ScriptedMarket.reply(
                    ScriptedMarket.isFor(query)
                        ? ScriptedMarket.answer(query, NOW)
                        : answer(query.toString())));
    server =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
    page = chromium.browser().newPage();
    page.setViewportSize(1366, 768);
    page.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
    page.onPageError(complaints::add);
    page.routeWebSocket(Pattern.compile("/account"), feed -> feed.send(ACCOUNT));
    String missing = "{\"missing\": [{\"symbol\": \"APPL\", \"text\": \"unknown symbol\"}]}";
    page.route(
        "**/call/missing-prices",
        call -> call.fulfill(new Route.FulfillOptions().setBody(missing)));
    page.navigate(server.address() + "#trade/gus");
    assertThat(page.locator("#total")).not().hasText("–");
  }

  private Message answer(String query) {
    if (query.contains("ListOrders")) {
      OrderPage.Builder orders = OrderPage.newBuilder();
      for (String symbol : ordered) {
        orders
            .addOrdersBuilder()
            .setId("of-" + symbol)
            .setSymbol(symbol)
            .setSide(symbol.equals("KO") ? "sell" : "buy")
            .setType("limit")
            .setShares(100)
            .setPriceCents(68_00);
      }
      return orders.build();
    }
    Portfolio.Builder portfolio =
        Portfolio.newBuilder().setValueCents(149_000_00).setPriceTimeMillis(NOW);
    for (String symbol : List.of("AAPL", "AMZN", "BRK.B", "GOOGL", "KO", "MSFT", "NVDA")) {
      portfolio
          .addPositionsBuilder()
          .setSymbol(symbol)
          .setShares(100)
          .setCostCents(16_000_00)
          .setPriceCents(200_00)
          .setPriceTimeMillis(NOW)
          .setValueCents(20_000_00)
          .setUnrealizedCents(4_000_00);
    }
    return query.contains("GetPortfolio") ? portfolio.build() : Rules.getDefaultInstance();
  }

  private void enter(String side, String symbol, String limit) {
    page.check("[name=side][value=" + side + "]");
    page.check("[name=type][value=" + (limit.isEmpty() ? "market]" : "limit]"));
    page.fill(".ticket [name=symbol]", symbol);
    page.fill("[name=quantity]", "10");
    if (!limit.isEmpty()) {
      page.fill("[name=limit]", limit);
    }
  }

  private List<Command> sent(int count) {
    page.waitForCondition(() -> node.requests.size() >= count);
    return node.requests.stream().map(ExecuteRequest::getCommand).toList();
  }

  private static Command cancel(String symbol) {
    return Commands.call("gus", CancelOrderRequest.newBuilder().setId("of-" + symbol).build());
  }

  @Test
  void whenRowsMoveTheFocusFollowsAndThePointerIsIgnored() throws IOException {
    open();
    page.getByLabel("Cancel limit sell of 100 KO").hover();
    page.getByLabel("Cancel limit buy of 100 APPL").focus();
    page.evaluate(
        """
        () => {
          const rows = document.querySelector(".open-orders tbody");
          new MutationObserver(() => {
            const { x, y } = rows.lastElementChild.querySelector("button").getBoundingClientRect();
            window.hit ??= document.elementFromPoint(x + 9, y + 9);
          }).observe(rows, { childList: true });
        }
        """);

    ordered = List.of("APPL", "KO");
    page.evaluate("async () => (await import('/calls.js')).refresh()");
    assertThat(page.locator(".open-orders tbody tr")).hasCount(2);
    page.keyboard().press("Enter");

    assertThat(page.evaluate("hit.querySelector('button')?.ariaLabel"))
        .as("the cell behind the button is hit")
        .isEqualTo("Cancel limit sell of 100 KO at 68.00");
    assertThat(sent(1)).containsExactly(cancel("APPL"));
  }

  @Test
  void quickClicksOnSeveralRowsEachActOnce() throws IOException {
    open();
    assertThat(page.getByLabel("Quote APPL")).isEnabled();

    Object rows =
        page.locator("[aria-label^='Quote ']")
            .evaluateAll("(all) => all.map((quote) => [quote.click(), quote.click()]).length");

    assertThat(sent((Integer) rows)).hasSizeGreaterThanOrEqualTo(5).doesNotHaveDuplicates();
  }

  @Test
  void reviewFetchesAPriceShowsItsAgeAndRefusesAnUnknownSymbol() throws IOException {
    open();
    node.refusal =
        () ->
            Reply.newBuilder()
                .setCode(ResultCode.NO_VALID_QUOTE)
                .setDetail(RejectionDetail.UNKNOWN_SYMBOL)
                .setMessage("DIS is unknown")
                .build();
    enter("BUY", "DIS", "180");
    page.click(".ticket form .main");
    assertThat(page.locator(".ticket .outcome")).hasText("Rejected: DIS is unknown.");
    assertThat(page.locator(".review")).hasCount(0);

    node.refusal =
        () ->
            Reply.newBuilder()
                .setPriceCents(210_00)
                .setQuoteTimeMillis(NOW)
                .setSourceTimeMillis(NOW - Duration.ofHours(42).toMillis())
                .build();
    enter("SELL", "AAPL", "195");
    assertThat(page.locator(".ticket"))
        .containsText("5 min ago, so this order may execute at once");
    page.click(".ticket form .main");

    assertThat(page.locator(".review .caution"))
        .containsText(new String[] {"42 hours old", "210.00, so this order would execute at once"});
  }

  @Test
  void ordersSayWhenTheyWereCheckedAndWhichSharesTheyReserve() throws IOException {
    open();
    assertThat(page.locator("[data-heading=Status]"))
        .containsText(
            new String[] {
              "overdue checked 5 min ago at 187.44", "Not checked: unknown symbol never checked"
            });

    page.getByLabel("Sell KO").click();
    assertThat(page.locator(".holders")).containsText("your limit sell of 100 KO at 68.00");
    page.click(".holders button");

    assertThat(sent(1)).containsExactly(cancel("KO"));
  }

  @Test
  void sevenPositionsNeedNoScrollingOnALaptopOrAPhone() throws IOException {
    open();
    enter("SELL", "AAPL", "195");
    assertThat(page.locator(".open-orders tbody tr")).hasCount(3);
    assertThat(page.locator("[data-heading='P&L'] small").first()).hasText("+25.00%");
    for (String part : List.of(".ticket", ".holdings table", ".open-orders")) {
      assertThat(page.locator(part))
          .isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(0.999));
    }
    assertThat(page.evaluate("scrollY")).isEqualTo(0);

    page.setViewportSize(360, 740);

    // A contest's trader has neither form.
    page.evaluate("['whose', 'add'].forEach((name) => document.forms[name].remove())");
    BoundingBox positions = page.locator(".holdings").boundingBox();
    assertThat(positions.y + positions.height)
        .isLessThan(page.locator(".sections").boundingBox().y);
    assertThat(page.evaluate("[document.documentElement.scrollWidth, scrollY]"))
        .isEqualTo(List.of(360, 0));
  }
}
