package io.rialto.chaos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import java.util.Locale;

/** The console's trading screen, as a trader handles it. */
record TradingScreen(Page page) {
  Locator ticket() {
    return page.locator(".ticket");
  }

  Locator openOrders() {
    return page.locator(".open-orders");
  }

  /** On a phone. */
  void showSection(String name) {
    button(page.locator(".sections"), name).click();
  }

  static Locator button(Locator place, String name) {
    return place.getByRole(
        AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
  }

  void deposit(String amount) {
    page.getByLabel("Amount to deposit").fill(amount);
    button(page.locator(".summary"), "Deposit").click();
    assertThat(page.locator(".activity tbody")).containsText("Deposit");
  }

  void fill(String side, String type, String symbol, String unit, String quantity) {
    for (String choice : new String[] {side, type, unit}) {
      ticket()
          .getByRole(AriaRole.RADIO, new Locator.GetByRoleOptions().setName(choice).setExact(true))
          .check();
    }
    Locator field = ticket().locator("[name=symbol]");
    field.fill(symbol);
    field.press("ArrowDown");
    ticket().locator("[data-symbol='" + symbol.toUpperCase(Locale.ROOT) + "']").click();
    ticket().locator("[name=quantity]").fill(quantity);
  }

  void fillLimit(String side, String symbol, String shares, String limit) {
    fill(side, "Limit", symbol, "Shares", shares);
    ticket().locator("[name=limit]").fill(limit);
  }

  void review() {
    button(ticket(), "Review").click();
    assertThat(page.locator(".review")).isVisible();
  }

  void confirm() {
    button(ticket(), "Confirm").click();
    assertThat(page.locator(".review")).hasCount(0);
  }

  /** The price is empty for a market order. */
  void place(String side, String type, String symbol, int shares, String price) {
    fill(side, type, symbol, "Shares", Integer.toString(shares));
    if (!price.isEmpty()) {
      ticket().locator("[name=limit]").fill(price);
    }
    review();
    confirm();
    assertThat(ticket().locator(".outcome")).hasClass("outcome done");
  }

  void buy(String symbol, int shares) {
    place("Buy", "Market", symbol, shares, "");
    assertThat(page.locator(".holdings")).containsText(symbol);
  }

  /** Two clicks on one spot, whatever has come to lie there by the second. */
  void doubleClick(Locator button, int gapMillis) {
    button.click(new Locator.ClickOptions().setTrial(true));
    BoundingBox box = button.boundingBox();
    page.evaluate(
        """
        async ([x, y, gap]) => {
          document.elementFromPoint(x, y).click();
          await new Promise((done) => setTimeout(done, gap));
          document.elementFromPoint(x, y).click();
        }
        """,
        new Object[] {box.x + box.width / 2, box.y + box.height / 2, gapMillis});
  }
}
