package io.rialto.chaos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.rialto.chaos.TradingScreen.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/** Clicks at random in several tabs of one account, and compares fills with what was confirmed. */
final class RandomTrading {
  /** Pairs each request that was executed with the review that stood under the click before it. */
  static final String WITNESS =
      """
      window.fills = new Map();
      const shown = new Map();
      let clicked = "";
      addEventListener("click", ({ target }) => {
        if (target.ariaLabel !== "Confirm") return;
        clicked = target.closest(".review").querySelector("h3").textContent;
      }, true);
      const plain = fetch;
      window.fetch = async (address, options) => {
        const { method, request } = JSON.parse(options?.body ?? "{}");
        if (method !== "PlaceOrder") return plain(address, options);
        if (!shown.has(request.clientId)) shown.set(request.clientId, clicked);
        const response = await plain(address, options);
        const { status, side, shares, symbol, clientId } = (await response.clone().json()).reply?.order ?? {};
        const done = `${side === "buy" ? "Buy" : "Sell"} ${shares} ${symbol}`;
        if (status === "filled") fills.set(clientId, { shown: shown.get(clientId), done });
        return response;
      };
      """;

  static final List<String> SYMBOLS = List.of("RA", "RB", "RC");

  private static final Pattern AUDITED_FILL =
      Pattern.compile(
          "(BUY|SELL)</command>\\s*<username>\\w+</username>\\s*<stockSymbol>(\\w+)</stockSymbol>\\s*<debugMessage>order=\\S+ status=filled type=market shares=(\\d+)");

  private final List<TradingScreen> tabs;
  private final Random random;
  private int newSymbols;

  RandomTrading(List<TradingScreen> tabs, long seed) {
    this.tabs = tabs;
    this.random = new Random(seed);
  }

  /** {@code disturb} is told the number of each step. */
  void run(int fillsMin, IntConsumer disturb) {
    for (int step = 0; fills().size() < fillsMin; step++) {
      assertThat(step).as("steps for %d fills", fillsMin).isLessThan(fillsMin * 100);
      disturb.accept(step);
      act(tabs.get(random.nextInt(tabs.size())));
    }
    for (TradingScreen tab : tabs) {
      assertThat(tab.ticket().locator(".outcome.waits:not(:empty)")).hasCount(0);
    }
  }

  private void act(TradingScreen tab) {
    Page page = tab.page();
    page.evaluate("() => new Promise(requestAnimationFrame)");
    assertThat(tab.ticket().locator(".outcome.waits:not(:empty)")).hasCount(0);
    if (page.locator(".review").count() > 0) {
      boolean confirms = random.nextInt(8) > 0 && page.locator(".review .main.off").count() == 0;
      click(tab, tab.ticket().locator(".review button").nth(confirms ? 0 : 1));
      return;
    }
    boolean sells = random.nextInt(3) == 0;
    String symbol =
        !sells && random.nextInt(8) == 0
            ? "NEW" + newSymbols++
            : SYMBOLS.get(random.nextInt(SYMBOLS.size()));
    tab.fill(
        sells ? "Sell" : "Buy",
        "Market",
        symbol,
        "Shares",
        Integer.toString(1 + random.nextInt(9)));
    click(tab, button(tab.ticket(), "Review"));
  }

  /** Returns when the tab's ticket is free for an order. */
  void finishOrder(TradingScreen tab) {
    while (isBusy(tab)) {
      act(tab);
    }
  }

  /** In one look, because a reply replaces the one with the other. */
  private static boolean isBusy(TradingScreen tab) {
    tab.page().evaluate("() => new Promise(requestAnimationFrame)");
    return tab.ticket().locator(".review, .outcome.waits:not(:empty)").count() > 0;
  }

  /** Orders a symbol that has no price yet, and does not wait for the reply. */
  void beginSlowOrder(TradingScreen tab) {
    tab.fill("Buy", "Market", "SLOW" + newSymbols++, "Shares", "2");
    button(tab.ticket(), "Review").click();
    assertThat(tab.ticket().locator(".outcome.waits")).containsText("the price of SLOW");
  }

  /** The other tab may switch the button off at any moment; a click on it then does nothing. */
  private void click(TradingScreen tab, Locator button) {
    tab.page()
        .waitForFunction(
            "() => document.querySelector('form[name=add] button').ariaDisabled === 'false'");
    int gapMillis = random.nextInt(3) == 0 ? 20 + random.nextInt(280) : 0;
    button.evaluateAll(
        """
        async ([button], gap) => {
          if (!button) return;
          button.scrollIntoView({ block: "nearest" });
          const { x, y, width, height } = button.getBoundingClientRect();
          button.click();
          if (gap > 0) {
            await new Promise((done) => setTimeout(done, gap));
            document.elementFromPoint(x + width / 2, y + height / 2)?.click?.();
          }
          await new Promise(requestAnimationFrame);
        }
        """,
        gapMillis);
  }

  private List<Map<?, ?>> fills() {
    List<Map<?, ?>> all = new ArrayList<>();
    for (TradingScreen tab : tabs) {
      ((List<?>) tab.page().evaluate("() => [...fills.values()]"))
          .forEach(fill -> all.add((Map<?, ?>) fill));
    }
    return all;
  }

  /** Each fill is what was on screen, and the audit log has exactly the acknowledged ones. */
  void check(String auditLog) {
    List<Map<?, ?>> fills = fills();
    assertThat(fills).allSatisfy(fill -> assertThat(fill.get("done")).isEqualTo(fill.get("shown")));
    List<String> confirmed = fills.stream().map(fill -> fill.get("shown").toString()).toList();
    assertThat(
            AUDITED_FILL
                .matcher(auditLog)
                .results()
                .map(
                    fill ->
                        (fill.group(1).equals("BUY") ? "Buy " : "Sell ")
                            + fill.group(3)
                            + " "
                            + fill.group(2)))
        .containsExactlyInAnyOrderElementsOf(confirmed);
  }
}
