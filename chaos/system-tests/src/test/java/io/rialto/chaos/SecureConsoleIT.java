package io.rialto.chaos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import io.rialto.admin.certificates.CertificateMaker;
import io.rialto.client.browser.Chromium;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.console.ConsoleServer;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.ops.ReverseProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page of a cluster in which nobody acts without a log-in, and by TLS. */
@Tag("full")
@Tag("suite-console")
class SecureConsoleIT {

  private static final String PASSWORD = "a long enough one";

  private static Chromium chromium;
  private static LinkedCheckout checkout;
  private static InProcessCli cli;
  private static String rootPassword;
  private static ConsoleServer server;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    chromium = Chromium.start();
    checkout = LinkedCheckout.make();
    cli = new InProcessCli(checkout);
    checkout.ok("rialto", "cluster", "up", "--secure", "--no-console", "--seed=1");
    rootPassword = checkout.read("cluster/root-password").strip();
    Path password = checkout.write("password", rootPassword);
    cli.ok("login", "root", "--password-file", password.toString());
    cli.ok("access", "sign-up", "on");
    Path certificate = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "console-");
    CertificateMaker.makeForConsole(certificate, List.of("127.0.0.1"));
    ClusterFile cluster = ClusterFile.load(checkout.path("cluster"));
    ConsoleOptions options =
        new ConsoleOptions(
            new InetSocketAddress("127.0.0.1", 0),
            certificate,
            false,
            List.of(),
            "production",
            null,
            certificate.resolve("machine-keys"),
            List.of());
    server = new ConsoleServer(cluster.clientOptions(), options);
  }

  @AfterAll
  static void stop() throws IOException, InterruptedException {
    if (server != null) {
      server.close();
    }
    if (checkout != null) {
      checkout.ok("rialto", "cluster", "down");
    }
    if (chromium != null) {
      chromium.close();
    }
  }

  private static BrowserContext visitor() {
    BrowserContext context =
        chromium.browser().newContext(new Browser.NewContextOptions().setIgnoreHTTPSErrors(true));
    context.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
    return context;
  }

  private static Page open(BrowserContext context) {
    Page page = context.newPage();
    page.navigate(server.address() + "#trade");
    return page;
  }

  private static void press(Page page, String name) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name)).first().click();
  }

  private static void logIn(Page page, String user, String password) {
    Locator form = page.locator(".log-in form").first();
    form.locator("input[name=user]").fill(user);
    form.locator("input[name=password]").fill(password);
    form.locator("button").click();
  }

  @Test
  void whoLogsInIsKnownUntilTheyLogOut() {
    try (BrowserContext context = visitor()) {
      Page page = context.newPage();
      page.navigate(server.address());
      logIn(page, "Ada Lovelace", "not this one");
      assertThat(page.getByRole(AriaRole.ALERT)).containsText("Type your login");
      logIn(page, "root", "not this one");
      assertThat(page.getByRole(AriaRole.ALERT)).containsText("Wrong name or password");
      logIn(page, "root", rootPassword);
      assertThat(page.locator("header")).containsText("Log out");
      Cookie cookie = context.cookies().get(0);
      assertThat(cookie.name).startsWith("__Host-rialto-");
      assertThat(cookie.httpOnly && cookie.secure).isTrue();
      assertThat(page.evaluate("document.cookie")).isEqualTo("");
      assertThat(page.locator(".environment")).hasText("production");
      page.locator(".menu summary").click();
      press(page, "Log out");
      assertThat(page.locator(".log-in")).isVisible();
      // The page hides the user at once, and the console's answer deletes the cookie.
      context.waitForCondition(() -> context.cookies().isEmpty());
    }
  }

  @Test
  void whoSignsUpTradesAndSeesNobodyElse() {
    try (BrowserContext context = visitor()) {
      Page page = open(context);
      page.getByText("New here").click();
      Locator form = page.locator(".log-in details form").first();
      form.locator("input[name=user]").fill("erin");
      form.locator("input[name=password]").fill(PASSWORD);
      form.locator("button").click();
      page.locator("form[name=add] input[name=amount]").fill("12.50");
      press(page, "Deposit");
      assertThat(page.locator("#available")).hasText("12.50");
      assertThat(page.locator("nav")).not().containsText("Operations");
      assertThat(page.locator("input[name=person]")).hasCount(0);
      Object others =
          page.evaluate(
              "async () => { const answer = await fetch('/call/event', { method: 'POST', headers:"
                  + " { 'Content-Type': 'application/json' }, body: JSON.stringify({ user: 'root',"
                  + " logIndex: 1 }) }); return answer.status; }");
      assertThat(((Number) others).intValue()).isEqualTo(403);
    }
  }

  private static Page signUp(BrowserContext context, String user, String password) {
    Page page = open(context);
    page.getByText("New here").click();
    Locator form = page.locator(".log-in details form").first();
    form.locator("input[name=user]").fill(user);
    form.locator("input[name=password]").fill(password);
    form.locator("button").click();
    assertThat(page.locator(".menu")).containsText(user);
    return page;
  }

  @Test
  void aLoginThatEndsUnderThePageIsNamed() {
    try (BrowserContext context = visitor()) {
      Page page = signUp(context, "gil", PASSWORD);
      assertThat(page.locator("#available")).isVisible();

      cli.ok("users", "change", "gil", "--disable");

      assertThat(page.locator(".log-in")).containsText("Your login has ended.");
      assertThat(page.locator("header")).not().containsText("gil");
    }
  }

  @Test
  void aViewerReadsOtherAccountsAndCannotTradeThere() {
    cli.ok("add", "hal", "44");
    try (BrowserContext context = visitor()) {
      Page page = signUp(context, "vera", PASSWORD);
      cli.ok("users", "change", "vera", "--role", "viewer");
      logIn(page, "vera", PASSWORD);
      page.locator("input[name=person]").fill("HA");
      press(page, "Search");
      page.locator(".found").getByText("hal").click();

      assertThat(page.locator("#available")).hasText("44.00");
      assertThat(page.locator(".summary")).containsText("read only");
      assertThat(page.locator(".ticket")).hasCount(0);
    }
  }

  @Test
  void anAdministratorAddsChangesAndDisablesAUser() throws IOException {
    try (BrowserContext context = visitor();
        BrowserContext joes = visitor()) {
      Page page = open(context);
      logIn(page, "root", rootPassword);
      page.locator("nav").getByText("Users").click();
      press(page, "Add user");
      page.fill("dialog [name=user]", "joe");
      confirm(page, "Add a user");
      press(page, "Edit joe");
      page.selectOption("dialog [name=role]", "viewer");
      page.selectOption("dialog [name=tier]", "premium");
      confirm(page, "Edit joe");
      Locator row =
          page.locator(".users tbody tr").filter(new Locator.FilterOptions().setHasText("joe"));
      assertThat(row.locator("td"))
          .containsText(new Pattern[] {Pattern.compile("^\\s*viewer"), Pattern.compile("premium")});
      press(page, "Reset code for joe");
      assertThat(page.locator("#said")).containsText("valid for one hour");
      assertThat(page.locator(".access-log")).containsText("Reset code issued");
      assertThat(page.locator(".access-log")).containsText("role viewer");
      assertThat(Chromium.faults(page)).isEmpty();

      Page joe = open(joes);
      joe.getByText("Forgot your password").click();
      Locator form = joe.locator(".log-in form").last();
      form.locator("[name=user]").fill("joe");
      form.locator("[name=password]").fill(PASSWORD);
      form.locator("[name=code]").fill("wrong");
      form.locator("button").click();
      assertThat(joe.getByRole(AriaRole.ALERT)).containsText("That code is wrong");
      form.locator("[name=code]")
          .fill(page.locator("#said").textContent().strip().replaceFirst(".*: ", ""));
      form.locator("button").click();
      assertThat(joe.locator(".menu")).containsText("joe");
      assertThat(joe.locator("nav")).not().containsText("Users");

      press(page, "Edit joe");
      page.selectOption("dialog [name=login]", "disabled");
      confirm(page, "Edit joe");
      assertThat(row).containsText("disabled");
      assertThat(joe.locator(".log-in")).isVisible();

      page.click(".advanced > summary");
      page.locator("form[name=premium] [name=history]").fill("soon");
      page.click("form[name=premium] button");
      assertThat(page.locator("#said")).containsText("History is a time such as");
      page.locator("form[name=premium] [name=history]").fill("90d");
      page.click("form[name=premium] button");
      assertThat(page.locator("#said")).hasText("The premium tier is saved.");
      page.reload();
      assertThat(page.locator("form[name=premium] [name=history]")).hasValue("90d");
    }
  }

  private static void confirm(Page page, String question) {
    assertThat(page.locator("dialog")).containsText(question);
    page.click("dialog .main");
  }

  private static Page asRoot(BrowserContext context, String tab) {
    Page page = context.newPage();
    page.navigate(server.address() + tab);
    logIn(page, "root", rootPassword);
    return page;
  }

  /** As another administrator would, while this page is open. */
  private static void addUser(Page page, String user) {
    page.evaluate(
        """
        async (user) => (await import("/admin.js")).apply("put-user", { user, role: "trader", isNew: true }, () => "")
        """,
        user);
    assertThat(page.locator(".users")).containsText(user);
  }

  @Test
  void aTabStaysItselfWhenOthersComeAndGo() {
    try (BrowserContext context = visitor()) {
      Page page = asRoot(context, "#users");
      assertThat(page.locator("nav a[href='#market']")).isVisible();
      page.locator("nav a[href='#users']").focus();

      // The Market is offered only to a visitor with a name.
      Object focused =
          page.evaluate(
              """
              async () => {
                const { change, state } = await import("/state.js");
                change({ who: { ...state.who, user: "" } });
                await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
                return document.activeElement.textContent;
              }
              """);

      assertThat(focused).isEqualTo("Users");
    }
  }

  @Test
  void focusAndAnOpenFormStayWithTheirUserWhenRowsMove() {
    try (BrowserContext context = visitor()) {
      Page page = asRoot(context, "#users");
      assertThat(page.locator(".users")).isVisible();
      addUser(page, "bob");
      addUser(page, "carol");

      page.getByLabel("Edit carol").focus();
      addUser(page, "abby");
      page.keyboard().press("Enter");
      page.selectOption("dialog [name=role]", "administrator");
      addUser(page, "aaron");
      confirm(page, "Edit carol");

      Locator administrators = page.locator(".users tr:has-text('administrator') a");
      assertThat(administrators).hasText(new String[] {"carol", "root"});
      assertThat(administrators.first()).hasAttribute("href", "#trade/carol");
      page.setViewportSize(360, 740);
      assertThat(page.locator(".users").evaluate("it => it.scrollWidth - it.clientWidth"))
          .as("the buttons fit a phone")
          .isEqualTo(0);
    }
  }

  @Test
  void anInvitedTraderLandsOnTradeAndARevokedLinkAdmitsNobody() {
    try (BrowserContext context = visitor();
        BrowserContext guests = visitor()) {
      Page page = asRoot(context, "#users");
      press(page, "Create link");
      String link = page.locator("#join-link").textContent();
      Page guest = guests.newPage();
      guest.route(
          "**/call/join",
          busy -> busy.fulfill(new Route.FulfillOptions().setStatus(503)),
          new Page.RouteOptions().setTimes(1));
      guest.navigate(link);
      logIn(guest, "prove-001", PASSWORD);
      assertThat(guest.locator(".log-in .fault")).containsText("reserved");
      logIn(guest, "kim", PASSWORD);
      assertThat(guest.locator(".menu")).containsText("kim");
      assertThat(guest.url()).endsWith("#trade");
      guest.navigate(server.address());
      assertThat(guest.locator("header [aria-current=page]")).hasText("Trade");

      press(page, "Revoke invitation");
      confirm(page, "Its link stops working.");
      assertThat(page.locator(".invitations tbody")).containsText("1 of 30 seats");
      assertThat(page.locator(".invitations tbody")).containsText("revoked");
      guests.clearCookies();
      guest.navigate(link);
      guest.reload();
      for (int visit = 0; visit <= ConsoleLimits.ACCOUNT_FAILURES_MAX; visit++) {
        assertThat(guest.locator(".log-in .fault")).hasText("This invitation was revoked.");
        assertThat(guest.locator("form[name=join]")).hasCount(0);
        guest.reload();
      }
      guest.navigate(link + "x");
      assertThat(guest.locator(".log-in .fault")).containsText("copied whole");
    }
  }

  @Test
  void aCompanysNameIsNotTakenForASymbol() {
    try (BrowserContext context = visitor()) {
      Page page = asRoot(context, "#rules");
      page.fill("[name=halt] input", "Disney");
      page.click("[name=halt] button");
      confirm(page, "Halt DISNEY?");
      assertThat(page.locator("#said")).containsText("DISNEY. Did you mean DIS (Walt Disney)?");
    }
  }

  @Test
  void anAdministratorSetsRulesHaltsSplitsSettlesAndResets() {
    cli.ok("add", "max", "5");
    try (BrowserContext context = visitor()) {
      Page page = asRoot(context, "#rules");
      page.click(".advanced > summary");
      page.fill("[name=sourceDelayMillis]", "soon");
      press(page, "Save rules");
      assertThat(page.locator("#said")).containsText("Source delay: Enter a time");
      page.fill("[name=sourceDelayMillis]", "120m");
      press(page, "Save rules");
      confirm(page, "30m → 2h");
      assertThat(page.locator("[name=sourceDelayMillis]")).hasValue("2h");

      page.fill("[name=halt] input", "xyz");
      page.click("[name=halt] button");
      confirm(page, "Halt XYZ?");
      press(page, "Split XYZ");
      page.fill("[name=ratio]", "10:1");
      page.click("[name=split] button");
      confirm(page, "10 new shares for 1 old share");
      assertThat(page.locator(".latest-actions")).containsText("completed");
      press(page, "Resume XYZ");
      confirm(page, "Resume XYZ?");
      assertThat(page.locator(".halts")).containsText("No symbol is halted.");

      page.fill("[name=settle] [name=symbol]", "OLD");
      page.fill("[name=settle] [name=price]", "0");
      page.click("[name=settle] button");
      confirm(page, "Settle OLD at 0.00?");
      page.fill("[name=reset] input", "max");
      page.click("[name=reset] button");
      press(page, "Cancel");
      page.click("[name=reset] button");
      confirm(page, "Reset the account of max?");
      assertThat(page.locator(".latest-actions tbody th"))
          .hasText(
              new String[] {"Reset of max", "Settlement of OLD at 0.00", "Split of XYZ, 10:1"});
    }
  }

  @Test
  void aPasswordIsChangedAndTakenAsTyped() throws IOException {
    try (BrowserContext context = visitor()) {
      Page page = signUp(context, "ida", PASSWORD);
      page.locator(".menu summary").click();
      page.getByRole(AriaRole.LINK).getByText("Change password").click();
      page.getByLabel("Current password").fill(PASSWORD);
      page.getByLabel("New password").fill("blue horse 77 ");
      assertThat(Chromium.faults(page)).isEmpty();
      press(page, "Change password");
      assertThat(page.locator("#available")).isVisible();
    }
    try (BrowserContext context = visitor()) {
      Page page = open(context);
      logIn(page, "ida", "blue horse 77");
      assertThat(page.getByRole(AriaRole.ALERT)).containsText("Wrong name or password");
      logIn(page, "ida", "blue horse 77 ");
      assertThat(page.locator(".menu")).containsText("ida");
    }
  }

  @Test
  void withoutAMajorityALogInStillOpensTheAccountForReading()
      throws IOException, InterruptedException {
    try (BrowserContext context = visitor()) {
      Page page = open(context);
      logIn(page, "root", rootPassword);
      page.locator("input[name=person]").fill("fay");
      press(page, "Open");
      assertThat(page.locator(".summary h2")).hasText("fay");
      page.locator("form[name=add] input[name=amount]").fill("33");
      press(page, "Deposit");
      assertThat(page.locator("#available")).hasText("33.00");
      cli.ok("cluster", "kill", "n1");
      cli.ok("cluster", "kill", "n2");
      Page later = context.newPage();
      later.navigate(server.address() + "#trade/fay");
      assertThat(later.locator("#available")).hasText("33.00");
      assertThat(later.locator("header")).containsText("root");
      try (BrowserContext stranger = visitor()) {
        Page form = open(stranger);
        logIn(form, "root", rootPassword);
        assertThat(form.locator(".log-in")).containsText("The cluster is unavailable.");
      }
    } finally {
      cli.ok("cluster", "restart", "n1");
      cli.ok("cluster", "restart", "n2");
    }
  }

  @Test
  void pageLoginAndAgentWorkBehindNginxUnderASubPath() throws Exception {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "nginx-");
    CertificateMaker.makeForConsole(folder, List.of("127.0.0.1"));
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String url = "https://127.0.0.1:" + port + "/rialto";
    ConsoleOptions options =
        new ConsoleOptions(
            new InetSocketAddress("127.0.0.1", 0),
            null,
            false,
            List.of(),
            "",
            null,
            folder.resolve("machine-keys"),
            List.of(),
            ReverseProxy.of(url, List.of("127.0.0.1")));
    try (ConsoleServer behind =
            new ConsoleServer(ClusterFile.load(checkout.path("cluster")).clientOptions(), options);
        DocumentedNginx nginx =
            new DocumentedNginx(folder, port, URI.create(behind.address()).getPort());
        BrowserContext context = visitor()) {
      Page page = context.newPage();
      List<String> missing = new ArrayList<>();
      page.onResponse(
          response -> {
            if (response.status() >= 400) {
              missing.add(response.url());
            }
          });
      page.navigate(url + "#trade/nina");
      logIn(page, "root", rootPassword);
      new TradingScreen(page).deposit("7");
      assertThat(page.locator("form[name=add]")).containsText("Warning: there is no user nina");
      assertThat(page.locator("#available")).hasText("7.00");
      assertThat(context.cookies()).singleElement().matches(cookie -> cookie.secure);

      page.navigate(url + "/#");
      press(page, "Add a host");
      ProcessBuilder agent =
          new ProcessBuilder("sh", "-c", page.locator("#invitation").textContent());
      agent.environment().put("CURL_CA_BUNDLE", folder.resolve("console.crt").toString());
      Process shell = agent.inheritIO().start();
      try {
        assertThat(page.locator(".other-hosts")).isVisible();
      } finally {
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly().waitFor();
      }
      assertThat(missing).as(nginx.errors()).isEmpty();
    }
  }

  @Test
  void anOrderWantsTheEnvironmentsName() {
    try (BrowserContext context = visitor()) {
      Page page = asRoot(context, "#break");
      page.locator("input[name=confirmed]").fill("staging");
      press(page, "Take a snapshot");
      assertThat(page.locator("#said")).hasText("Type production to confirm.");
      page.locator("input[name=confirmed]").fill("production");
      press(page, "Take a snapshot");
      assertThat(page.locator("#said")).containsText("took a snapshot at log index");
    }
  }

  @Test
  void aMachineKnowsTheConsoleByItsCertificate() throws IOException, InterruptedException {
    try (BrowserContext context = visitor()) {
      Page page = asRoot(context, "#trade");
      // The tabs move when this one appears.
      assertThat(page.locator("nav a[href='#rules']")).isVisible();
      page.getByText("Cluster", new Page.GetByTextOptions().setExact(true)).click();
      press(page, "Add a host");
      String line = page.locator("#invitation").textContent();
      assertThat(line).contains("--pinnedpubkey 'sha256//");
      press(page, "Copy");
      assertThat(page.evaluate("getSelection().toString()")).isEqualTo(line);
      Process shell = new ProcessBuilder("sh", "-c", line).inheritIO().start();
      try {
        assertThat(page.locator(".other-hosts")).isVisible();
      } finally {
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly().waitFor();
      }
      page.clock().setSystemTime(System.currentTimeMillis() + 3 * 3_600_000);
      assertThat(page.locator("main")).containsText(Pattern.compile("unreachable for \\d+ s"));
      String other = line.replaceFirst("sha256//....", "sha256//AAAA").replace(" | sh", "");
      assertThat(new ProcessBuilder("sh", "-c", other).start().waitFor())
          .as("another certificate")
          .isNotZero();
    }
  }
}
