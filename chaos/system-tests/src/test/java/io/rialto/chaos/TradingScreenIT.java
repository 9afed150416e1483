package io.rialto.chaos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.rialto.chaos.TradingScreen.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.rialto.client.browser.Chromium;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is confirmed on the trading screen is what happens, in a real browser and cluster. */
@Tag("full")
@Tag("suite-console")
class TradingScreenIT {

  private static Chromium chromium;
  private static LinkedCheckout checkout;
  private static InProcessCli cli;
  private static String address;

  private final List<String> complaints = new ArrayList<>();
  private final List<Page> pages = new ArrayList<>();

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    chromium = Chromium.start();
    checkout = LinkedCheckout.make();
    cli = new InProcessCli(checkout);
    String said = checkout.ok("rialto", "cluster", "up", "--prices", "market").strip();
    address = said.substring(said.lastIndexOf("http"));
  }

  @AfterAll
  static void stop() throws IOException, InterruptedException {
    if (checkout != null) {
      checkout.ok("rialto", "cluster", "down");
    }
    if (chromium != null) {
      chromium.close();
    }
  }

  @AfterEach
  void closePages() {
    pages.forEach(Page::close);
    assertThat(complaints).isEmpty();
  }

  /** As over plain HTTP under a host name, where there is no {@code randomUUID}. */
  private TradingScreen open(String user) {
    Page page = chromium.browser().newPage();
    pages.add(page);
    page.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
    page.onPageError(complaints::add);
    page.addInitScript("delete Crypto.prototype.randomUUID;" + RandomTrading.WITNESS);
    page.navigate(address + "#trade/" + user);
    return new TradingScreen(page);
  }

  private TradingScreen funded(String user) {
    TradingScreen screen = open(user);
    screen.deposit("10,000,000");
    return screen;
  }

  @Test
  @Tag("extended")
  void randomClicksInTwoTabsFillExactlyWhatWasConfirmed() throws IOException {
    List<TradingScreen> tabs = List.of(funded("randy"), open("randy"));
    RandomTrading.SYMBOLS.forEach(symbol -> tabs.get(0).buy(symbol, 300));
    RandomTrading trading = new RandomTrading(tabs, 46);
    List<String> killed = new ArrayList<>();

    trading.run(
        53,
        step -> {
          if (step % 25 == 10) {
            trading.finishOrder(tabs.get(step % 2));
            cli.ok("cluster", "pause", "quote-simulator");
            try {
              trading.beginSlowOrder(tabs.get(step % 2));
              tabs.get(1 - step % 2)
                  .page()
                  .locator(".review .main")
                  .evaluateAll("([confirm]) => confirm?.click()");
            } finally {
              cli.ok("cluster", "resume", "quote-simulator");
            }
          } else if (step == 40) {
            killed.add(
                cli.ok("cluster", "kill", "leader").replaceFirst("(?s).*?\\b(n[123])\\b.*", "$1"));
          }
        });

    cli.ok("cluster", "restart", killed.get(0));
    cli.ok("dumplog", checkout.path("randy.xml").toString(), "--user", "randy");
    trading.check(checkout.read("randy.xml"));
  }

  @Test
  void confirmTakesItsOwnOrderAndADoubleClickNoOther() {
    TradingScreen first = funded("two");
    first.fill("Buy", "Market", "ABC", "Shares", "1");
    first.doubleClick(button(first.ticket(), "Review"), 200);
    assertThat(first.page().locator(".review h3")).hasText("Buy 1 ABC");
    cli.ok("buy", "two", "NEW", "--shares", "41");

    first.doubleClick(button(first.ticket(), "Confirm"), 200);

    assertThat(first.page().locator(".holdings tbody th")).hasText(new String[] {"ABC"});
    assertThat(first.page().locator(".open-orders tbody th")).hasText(new String[] {"Buy 41 NEW"});
    assertThat(first.page().locator(".activity tbody tr").first()).containsText("Bought ABC");
    button(first.page().locator(".open-orders"), "Cancel buy of 41 NEW").click();
    assertThat(first.page().locator(".open-orders")).containsText("No open orders.");
  }

  @Test
  void anOrderThatEndedElsewhereCannotBeConfirmedAndIsNotCalledExpired() {
    TradingScreen screen = funded("els");
    cli.ok("buy", "els", "ELS", "--shares", "1");
    button(screen.openOrders(), "Review buy of 1 ELS").click();

    cli.ok("commit-buy", "els");

    assertThat(screen.ticket())
        .containsText("no longer pending. Activity shows whether it was filled");
    assertThat(button(screen.ticket(), "Confirm")).isDisabled();
  }

  @Test
  void anOrderWhoseReplyWasLostIsPlacedOnceEvenAfterAReload() {
    TradingScreen screen = funded("lou");
    Page page = screen.page();
    page.evaluate(
        """
        () => {
          const plain = fetch;
          window.fetch = async (address, options) => {
            const response = await plain(address, options);
            if (options.body?.includes("PlaceOrder")) throw new Error("lost");
            return response;
          };
        }
        """);
    screen.fill("Buy", "Stop", "LOU", "Shares", "2");
    page.getByLabel("Stop price").fill("100,000");
    page.getByLabel("Expires").selectOption("In 7 days");
    screen.review();
    button(screen.ticket(), "Confirm").click();
    assertThat(screen.ticket()).containsText("No reply yet.");
    assertThat(screen.openOrders()).containsText(Pattern.compile("Stop ≥ 100,000.00 until \\d"));

    page.reload();
    assertThat(screen.ticket()).containsText("may have been placed");
    screen.confirm();

    assertThat(screen.ticket()).containsText("Order placed: stop buy of 2 LOU");
    assertThat(cli.ok("summary", "lou", "--json")).containsPattern("\"reserved\" ?: ?\"210000.00");
  }

  @Test
  void aDoubleClickDepositsOnce() {
    TradingScreen screen = open("dee");
    Page page = screen.page();
    page.getByLabel("Amount to deposit").fill("100");
    screen.doubleClick(button(page.locator(".summary"), "Deposit"), 120);
    page.getByText("All commands").click();
    page.locator("form[name=all] [name=amount]").fill("10");
    screen.doubleClick(button(page.locator("form[name=all]"), "Send"), 300);
    screen.deposit("1");

    assertThat(page.locator("#available")).hasText("111.00");
  }

  @Test
  void aLimitOrderWarnsBeforeItExecutesAndItsFillIsListed() throws IOException {
    TradingScreen screen = funded("lim");
    Page page = screen.page();
    screen.buy("LIM", 121);
    screen.fillLimit("Sell", "LIM", "100", "9,000");
    screen.review();
    screen.confirm();
    assertThat(page.locator(".open-orders")).containsText("≥ 9,000.00");

    screen.fillLimit("Sell", "LIM", "160", "8,000");
    button(screen.ticket(), "Cancel limit sell of 100 LIM at 9,000.00").click();
    assertThat(screen.ticket()).containsText("You can sell 121 LIM.");
    assertThat(button(screen.ticket(), "Review")).isDisabled();
    screen.fillLimit("Sell", "LIM", "1", "0.01");
    button(screen.ticket(), "Sell all 121").click();
    screen.review();
    assertThat(page.locator(".review .caution")).containsText("would execute at once");
    screen.confirm();

    Locator newest = page.locator(".activity tbody tr").first();
    assertThat(newest).containsText("Sold LIM");
    assertThat(newest.locator("[data-heading=Shares]")).hasText("121");
    assertThat(page.locator(".holdings")).containsText("No positions yet.");
    assertThat(
            Files.readString(
                page.waitForDownload(() -> page.getByText("Export CSV").click()).path()))
        .containsSubsequence(
            "Deposit",
            "Bought,\"LIM\",121,",
            "Placed",
            "Canceled",
            "limit sell at 9,000.00",
            "Sold,\"LIM\",121,");
  }

  @Test
  void activityIsReadAPageAtATimeAndExportedWhole() throws IOException {
    try (RialtoClient client =
        RialtoClient.connect(ClusterFile.load(checkout.path("cluster")).clientOptions())) {
      client.execute(Commands.add("pam", 100_000_00));
      long shares = client.execute(Commands.buy("pam", "PAM", 5_000_00)).reply().getShares();
      client.execute(Commands.commitBuy("pam"));
      for (int i = 1; i <= 120; i++) {
        client.execute(i % 10 == 0 ? Commands.add("pam", i) : Commands.quote("pam", "PAM"));
      }
      Page page = open("pam").page();
      Locator rows = page.locator(".activity tbody tr");
      assertThat(rows.first()).containsText("1.20");

      assertThat(
              Files.readString(
                      page.waitForDownload(() -> page.getByText("Export CSV").click()).path())
                  .lines())
          .hasSize(15);
      page.getByText("Older").click();

      assertThat(rows).hasCount(6);
      assertThat(rows.nth(4)).containsText("Bought PAM");
      assertThat(rows.nth(4).locator("[data-heading=Shares]")).hasText(Long.toString(shares));
      String log = address + "audit-log.xml?user=pam";
      assertThat(page.request().get(log).text()).contains("<quoteServer>");
      assertThat(page.request().get(log + "&quotes=0").text())
          .contains("COMMIT_BUY")
          .doesNotContain("<quoteServer>");
      assertThat(client.priceHistory("pam")).isNotEmpty();
    }
  }

  @Test
  void disneyIsFoundByNameAndLookingAroundFetchesAndRecordsNothing() {
    TradingScreen screen = funded("dana");
    Page page = screen.page();
    List<String> sent = new ArrayList<>();
    page.onRequest(request -> sent.add(String.valueOf(request.postData())));
    String before = page.request().get(address + "audit-log.xml").text();

    page.getByLabel("Company or symbol to add").fill("coca cola");
    page.locator(".watchlist [data-symbol=KO]").click();
    page.click("nav [href='#market']");
    assertThat(page.locator(".companies a[href='#market/XOM']"))
        .containsText(Pattern.compile("\\d%"));
    sent.removeIf(request -> request.contains("GetPortfolio"));
    page.getByLabel("Search companies").fill("disny");
    page.click("[data-symbol=DIS]");
    button(page.locator(".company"), "Month").click();
    assertThat(page.locator(".company")).containsText("in 30 days");
    assertThat(page.locator(".company .legend")).containsText("Invented");
    assertThat(page.locator(".about")).containsText("Simulated prices");
    assertThat(sent).noneMatch(request -> request.contains("GetPortfolio"));
    button(page.locator(".company"), "Buy").click();
    assertThat(page.locator(".price-chart")).containsText("in 30 days");

    assertThat(sent).noneMatch(request -> request.contains("QUOTE"));
    String after = page.request().get(address + "audit-log.xml").text();
    // Other tests' orders and holdings may still be priced.
    assertThat(after.replaceAll("(?s)\\s*<quoteServer>.*?</quoteServer>", ""))
        .isEqualTo(before.replaceAll("(?s)\\s*<quoteServer>.*?</quoteServer>", ""));
    for (String symbol : List.of("KO", "XOM", "AAPL")) {
      assertThat(after).doesNotContain("<stockSymbol>" + symbol + "<");
    }
    assertThat(after).doesNotContain("<stockSymbol>DIS<");

    screen.ticket().locator("[name=quantity]").fill("3");
    screen.review();
    assertThat(page.locator(".review")).containsText("Disney");
    screen.confirm();
    assertThat(page.locator(".holdings tbody th")).containsText("Disney");
  }

  @Test
  void theFormsSayWhatIsAffordable() {
    TradingScreen screen = open("pen");
    screen.deposit("100");
    screen.fill("Buy", "Market", "def", "USD", "0.01");
    button(screen.ticket(), "Review").click();
    assertThat(screen.ticket())
        .containsText(Pattern.compile("One share of DEF costs [\\d,]+\\.\\d\\d"));
    assertThat(screen.ticket().locator("[name=quantity]")).hasValue("0.01");

    screen.fillLimit("Buy", "ABC", "999999", "10");
    assertThat(screen.ticket()).containsText("Your buying power is 100.00.");
  }

  @Test
  void theAccountNeverGoesBackWhileNodesReplay() {
    TradingScreen screen = open("gus");
    Page page = screen.page();
    screen.deposit("100");
    screen.deposit("900");
    assertThat(page.locator("#available")).hasText("1,000.00");
    page.evaluate(
        """
        () => {
          window.seen = new Set();
          new MutationObserver(() => seen.add(document.querySelector("#available")?.textContent ?? "nothing"))
            .observe(document.body, { subtree: true, childList: true, characterData: true });
        }
        """);

    List.of("n1", "n2").forEach(node -> cli.ok("cluster", "kill", node));
    try {
      assertThat(page.locator("#outage")).containsText("No quorum");
    } finally {
      List.of("n1", "n2").forEach(node -> cli.ok("cluster", "restart", node));
    }
    assertThat(page.locator("#outage")).hasCount(0);
    screen.deposit("1");

    assertThat(page.locator("#available")).hasText("1,001.00");
    assertThat(page.evaluate("() => [...seen].join()")).isEqualTo("1,000.00,1,001.00");
  }

  @Test
  void aNameThatIsNoUserIdIsExplainedAndLeavingTheFieldOpensAnother() {
    Page page = funded("dora").page();
    page.locator("[name=person]").fill("Mary Ann");
    assertThat(page.locator("form[name=whose]")).containsText("Try Mary_Ann");

    page.locator("[name=person]").fill("bob");
    page.locator("[name=person]").blur();

    assertThat(page.locator(".summary h2")).hasText("bob");
  }

  @Test
  void onAPhoneConfirmIsInSightAndEveryStateIsAccessible() throws IOException {
    TradingScreen screen = open("pho");
    Page page = screen.page();
    page.setViewportSize(360, 740);
    assertThat(page.locator(".next")).isVisible();
    assertThat(Chromium.faults(page)).isEmpty();
    screen.deposit("1,000,000");
    screen.showSection("Order");
    screen.buy("BRK.B", 3);
    screen.fill("Sell", "Market", "BRK.B", "Shares", "1");
    assertThat(button(screen.ticket(), "Review")).isEnabled();
    screen.ticket().locator("[name=quantity]").press("Enter");

    assertThat(button(screen.ticket(), "Confirm")).isInViewport();
    assertThat(button(screen.ticket(), "Confirm")).isEnabled();
    for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
      assertThat(Chromium.faults(page)).isEmpty();
    }
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
    page.keyboard().press("Tab");
    page.keyboard().press("Enter");
    assertThat(screen.ticket()).containsText("Sold 1 BRK.B");
  }
}
