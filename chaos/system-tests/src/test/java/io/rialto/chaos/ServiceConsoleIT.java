package io.rialto.chaos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.rialto.client.browser.Chromium;
import io.rialto.client.cli.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The lock service in a browser, on a cluster with authentication. */
@Tag("full")
@Tag("suite-console")
class ServiceConsoleIT {
  private static final String TRADING = "(?i)trade\\b|trading|price|quote|proxy|ranking|card|order";
  private static final String PASSWORD = "a long enough one";

  @Test
  void anAdministratorAndAUserCallTheLockServiceOnAClusterWithoutPrices() throws Exception {
    try (Chromium chromium = Chromium.start()) {
      LinkedCheckout checkout = LinkedCheckout.make();
      String said =
          checkout.ok(
              "rialto",
              "cluster",
              "up",
              "--machine=locks",
              "--cluster=" + checkout.path("cluster"),
              "--nodes=1",
              "--delay-scale=0",
              "--secure",
              "--json");
      try {
        JsonNode started = Json.tree(said.substring(said.indexOf('{')));
        assertThat(started.get("quoteProxy").isNull()).isTrue();
        assertThat(checkout.path("cluster")).isDirectoryNotContaining("glob:**/quote-*");
        Page root = open(chromium, started.get("console").asString());
        assertThat(root.locator("header nav a")).hasText(new String[] {"Log in", "Cluster"});
        assertThat(root.innerText("body")).doesNotContainPattern(TRADING);
        enter(root, "root", checkout.read("cluster/root-password").strip());
        assertThat(root.locator("header nav a"))
            .hasText(new String[] {"Locks", "Users", "Cluster", "Break it"});

        root.getByLabel("lease_millis").fill("600000");
        assertThat(call(root, "Acquire", "ada").locator("dd")).hasText(new String[] {"1", "true"});

        root.click("header [href='#users']");
        root.getByText("Create link").click();
        Page user = open(chromium, root.innerText("#join-link"));
        assertThat(root.innerText("body")).doesNotContainPattern(TRADING);
        assertThat(user.locator("#log-in")).hasText("You are invited");
        enter(user, "bob", PASSWORD);
        assertThat(user.locator("header nav a")).hasText(new String[] {"Locks", "Cluster"});
        user.getByLabel("lease_millis").fill("600000");
        assertThat(user.getByLabel("As user")).hasCount(0);
        assertThat(call(user, "Acquire", "bob").locator("dd")).hasText(new String[] {"2", "false"});
        assertThat(call(user, "Renew", "eve").locator("#reason")).hasText("NO_CLAIM");
        assertThat(call(user, "Holds", "bob").locator("dd")).hasText(new String[] {"2", "false"});
        assertThat(Chromium.faults(user)).isEmpty();

        root.click("header [href='#break']");
        assertThat(root.locator(".processes tbody th")).hasText(new String[] {"n1"});
        assertThat(root.innerText("body"))
            .doesNotContain("Send commands")
            .doesNotContainPattern(TRADING);
      } finally {
        checkout.ok("rialto", "cluster", "down");
      }
    }
  }

  private static Page open(Chromium chromium, String address) {
    Page page = chromium.browser().newPage(new Browser.NewPageOptions().setIgnoreHTTPSErrors(true));
    page.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
    page.navigate(address);
    return page;
  }

  private static void enter(Page page, String user, String password) {
    Locator form = page.locator(".log-in form").first();
    form.locator("input[name=user]").fill(user);
    form.locator("input[name=password]").fill(password);
    form.locator("button").click();
  }

  private static Locator call(Page page, String method, String owner) {
    page.click("main nav a:text-is('" + method + "')");
    assertThat(page.locator("#method")).containsText(method);
    page.getByLabel("lock string").fill("door");
    page.getByLabel("owner string").fill(owner);
    page.click("form button.main");
    return page.locator("#outcome");
  }
}
