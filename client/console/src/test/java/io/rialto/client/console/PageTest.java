package io.rialto.client.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.WebSocketRoute;
import io.rialto.client.browser.Chromium;
import io.rialto.client.cli.Json;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.Nodes;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.cluster.BackupFigures;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.cluster.QuoteFigures;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The page in a real browser; what it is told comes from a node that says what a test wants. */
@Timeout(120)
@Tag("full")
@Tag("suite-console")
class PageTest {

  private static Chromium chromium;

  private final List<String> complaints = new ArrayList<>();
  private ScriptedNode node;
  private ConsoleServer server;
  private Page page;

  @BeforeAll
  static void startBrowser() throws IOException {
    chromium = Chromium.start();
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    if (chromium != null) {
      chromium.close();
    }
  }

  @BeforeEach
  void open() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.status = leading("n1").build();
    node.queries = query -> CompletableFuture.completedFuture(QueryReply.getDefaultInstance());
    server = serve(0);
    page = chromium.browser().newPage();
    page.onConsoleMessage(message -> complaints.add(message.text()));
    page.onPageError(complaints::add);
    page.navigate(server.address());
  }

  @AfterEach
  void close() {
    page.close();
    server.close();
    node.close();
  }

  /**
   * @param others where the cluster's other consoles are
   */
  private ConsoleServer serve(int port, String... others) throws IOException {
    return serve(List.of(node.endpoint()), port, others);
  }

  private static ConsoleServer serve(List<String> nodes, int port, String... others)
      throws IOException {
    return new ConsoleServer(
        ClientOptions.of(nodes),
        new ConsoleOptions(
            new InetSocketAddress("127.0.0.1", port),
            null,
            false,
            List.of(others),
            "",
            null,
            Path.of("target", "machine-keys"),
            List.of()));
  }

  private static NodeStatus.Builder leading(String id) {
    return Nodes.status(id, 1_204_511, Role.LEADER, "");
  }

  @Test
  void itSaysHowTheClusterIsAndComplainsOfNothing() {
    assertThat(page.locator(".verdict")).containsText("1 of 1 nodes are up. Failure tolerance: 0.");
    assertThat(page.locator("tbody tr")).containsText("leader");
    assertThat(page.locator("tbody tr")).containsText("1,204,511");
    assertThat(complaints).isEmpty();
  }

  @Test
  void aViewHasItsRequestsMadeAfterRenderingAndIsReportedIfItMakesOne() {
    page.getByText("Commands/s").click();
    assertThat(page.locator("rialto-chart canvas")).isVisible();
    assertThat(complaints).isEmpty();

    page.evaluate(
        """
        async () => {
          const [{ ask }, { change, whenChanged }] = [await import("./link.js"), await import("./state.js")];
          whenChanged(() => ask("who", {}));
          change({});
        }
        """);

    page.waitForCondition(() -> !complaints.isEmpty());
    assertThat(complaints.getFirst()).contains("rendering has started a request");
  }

  @Test
  void aCallThatWasHeldUpIsRefusedButAWrongClockIsCorrected() {
    String ask =
        """
        async (shift) => {
          const now = Date.now;
          Date.now = () => now() + shift;
          const { ask } = await import("./link.js");
          return ask("who", {}).then(() => "answered", (failure) => failure.message);
        }
        """;
    assertThat(page.evaluate(ask, -3_600_000)).isEqualTo("answered");

    page.route(
        "**/call/who",
        route -> {
          ObjectNode question = (ObjectNode) Json.MAPPER.readTree(route.request().postData());
          question.put("sentMillis", question.path("sentMillis").asLong() - 60_000);
          route.resume(new Route.ResumeOptions().setPostData(question.toString()));
        });
    assertThat(page.evaluate(ask, 0)).isEqualTo("the request took too long on its way");
  }

  @Test
  void whoJoinsAppearsAndWhoWasLetGoDisappears() throws IOException {
    try (ScriptedNode second = new ScriptedNode(new ScriptedLog())) {
      Member first = Member.newBuilder().setNodeId("n1").setEndpoint(node.endpoint()).build();
      Member newcomer = Member.newBuilder().setNodeId("n2").setEndpoint(second.endpoint()).build();
      second.status = Nodes.status("n2", 1_204_511, Role.FOLLOWER, "").build();
      node.status = leading("n1").addMembers(first).addMembers(newcomer).build();
      assertThat(page.locator("tbody th")).containsText(new String[] {"n1", "n2"});
      node.status = leading("n1").addMembers(first).build();
    }
    assertThat(page.locator("tbody th")).containsText(new String[] {"n1"});
  }

  @Test
  void aNodeThatWasDownBeforeTheConsoleStartedIsNamedByItsId() throws IOException {
    try (Socket unused = new Socket()) {
      unused.bind(new InetSocketAddress("127.0.0.1", 0));
      String down = "127.0.0.1:" + unused.getLocalPort();
      node.status =
          leading("n1")
              .addMembers(Member.newBuilder().setNodeId("n1").setEndpoint(node.endpoint()))
              .addMembers(Member.newBuilder().setNodeId("n2").setEndpoint(down))
              .build();
      server.close();
      server = serve(List.of(node.endpoint(), down), 0);
      page.navigate(server.address());

      assertThat(page.locator(".verdict")).containsText("Start n2 first");
      assertThat(page.locator("#link")).hasText("no quorum");
    }
  }

  @Test
  void itShowsTheLastBackupAndARestartDoesNotLowerThePricesFetched() {
    BackupFigures backup =
        BackupFigures.newBuilder()
            .setTimeMillis(System.currentTimeMillis() - 3 * 3_600_000)
            .build();
    node.status =
        leading("n1")
            .setBackups(backup)
            .setQuotes(QuoteFigures.newBuilder().setFetched(949))
            .build();
    assertThat(page.locator("#backup")).containsText("3 hours ago");
    assertThat(page.locator("#fetched")).hasText("949");

    node.status = leading("n1").setQuotes(QuoteFigures.newBuilder().setFetched(1)).build();

    assertThat(page.locator("#fetched")).hasText("950");
    assertThat(page.locator(".price-source")).containsText("47.50");
  }

  @Test
  void everyTabSaysWhenNoPricesArrive() {
    node.status = leading("n1").setQuotes(QuoteFigures.newBuilder().setFailing(true)).build();
    assertThat(page.locator(".verdict")).containsText("No prices arrive.");
    page.navigate(server.address() + "#trade");
    assertThat(page.locator("#outage")).containsText("No prices");

    node.status = leading("n1").build();
    assertThat(page.locator("#outage")).hasCount(0);
  }

  @Test
  void theHeaderNamesThePriceSourceAndWarnsOfUncheckedOrders() {
    NodeStatus.Builder status = leading("n1");
    PriceHealth.Builder health = status.getQuotesBuilder().getHealthBuilder();
    health.setSourceName("simulated").setValuationsWaiting(true);
    node.status = status.build();
    assertThat(page.locator("#source")).hasText("Simulated prices");
    assertThat(page.locator("#valuations")).containsText("waiting for the price budget");

    health.setSourceName("finnhub").setUncheckedSymbols(1).setUncheckedReason("KEY_REJECTED");
    health.getHttpSourceBuilder().setKeyRejected(true);
    node.status = status.build();

    assertThat(page.locator("#source")).hasText("Prices: Finnhub");
    assertThat(page.locator("#outage")).containsText("not being checked");
    assertThat(page.locator("#link")).hasText("degraded");
    assertThat(page.locator("#proxy")).hasText("API key rejected");
  }

  @Test
  void anAdministratorIsToldOfHaltsByAMove() {
    String halts =
        """
        {"kind": "done", "reply": {"halts": [{"symbol": "NVDA", "reason": "move"}, {"symbol": "OLD", "reason": "delisted"}]}}
        """;
    page.route("**/call/method", call -> call.fulfill(new Route.FulfillOptions().setBody(halts)));

    page.reload();

    assertThat(page.locator("#halted")).containsText("A price move has halted NVDA.");
  }

  @Test
  void anOlderStateOfTheAccountIsNotShownUnlessTheClusterWasRestored() {
    AccountFeed feed = openAccount();

    feed.send(account(7, 10, "1000.00", "1.00"));
    assertThat(page.locator("#available")).hasText("1,000.00");
    feed.send(account(7, 4, "100.00", "2.00"));
    assertThat(page.locator(".watchlist")).containsText("2.00");
    assertThat(page.locator("#available")).hasText("1,000.00");
    feed.send(account(8, 4, "100.00", "2.00"));
    assertThat(page.locator("#available")).hasText("100.00");
  }

  @Test
  void aNodeThatHasNotReplayedItsLogMakesNoVisitorAnAdministrator() throws IOException {
    assertThat(page.locator("nav")).containsText("Operations");
    node.refusal = () -> ScriptedLog.refusal(ResultCode.INVALID_ARGUMENT);
    node.guard.who =
        WhoAmIReply.newBuilder().setCode(ResultCode.INVALID_ARGUMENT).setIsReplaying(true).build();
    server.close();
    server = serve(0);

    page.waitForResponse("**/call/who", () -> page.navigate(server.address() + "#cluster"));

    assertThat(page.locator("#link")).hasText("live");
    assertThat(page.locator("nav")).not().containsText("Operations");
    assertThat(page.getByText("Add a host")).hasCount(0);
  }

  /** Opens the trading screen, and returns the feed of its account. */
  private AccountFeed openAccount() {
    AccountFeed feed = new AccountFeed();
    page.routeWebSocket(Pattern.compile("/account"), feed::connected);
    page.navigate("about:blank");
    page.navigate(server.address() + "#trade/gus");
    page.waitForCondition(() -> feed.socket != null);
    return feed;
  }

  /**
   * The page reconnects after 4 s of silence. Like a console, this then sends the latest state
   * again.
   */
  private static final class AccountFeed {
    private WebSocketRoute socket;
    private String latest;

    void connected(WebSocketRoute opened) {
      socket = opened;
      if (latest != null) {
        opened.send(latest);
      }
    }

    void send(String news) {
      latest = news;
      socket.send(news);
    }
  }

  /** The quote is always newer, and shows that the page has taken the message in. */
  private static String account(int life, int logIndex, String cash, String price) {
    return """
        {"life": "%1$s", "logIndex": %2$s, "logTime": 1, "beginsAnew": true,
         "quotes": [{"symbol": "KO", "price": "%4$s", "time": %4$s}],
         "accounts": [{"cash": "%3$s", "available": "%3$s", "reserved": "0.00", "holdings": []}]}
        """
        .formatted(life, logIndex, cash, price);
  }

  @Test
  void whatANodeCallsItselfIsTextAndNothingElse() {
    node.status = leading("<img src=x onerror=alert(1)>").build();
    assertThat(page.locator("tbody th")).containsText("<img src=x");
    assertThat(page.locator("tbody img")).hasCount(0);
  }

  @Test
  void itShowsHowThingsWereUntilTheConsoleIsBack() throws IOException {
    assertThat(page.locator("tbody tr")).containsText("leader");
    int port = URI.create(server.address()).getPort();
    server.close();
    assertThat(page.locator("#link")).hasText("offline");
    assertThat(page.locator("tbody tr")).containsText("leader");
    server = serve(port);
    assertThat(page.locator("#link")).hasText("live");
  }

  @Test
  void whenItsConsoleDiesItGoesOnAtAnother() throws IOException {
    // Each console must know the other's port, so one port is held until its console takes it.
    Socket held = new Socket();
    held.bind(new InetSocketAddress("127.0.0.1", 0));
    int first = held.getLocalPort();
    try (ConsoleServer other = serve(0, "http://127.0.0.1:" + first)) {
      held.close();
      ConsoleServer own = serve(first, trimmed(other.address()));
      page.navigate(own.address());
      assertThat(page.locator("#link")).hasText("live");
      own.close();
      assertThat(page.locator("#link")).hasText("live via another console");
      assertThat(page.locator("#link a")).hasAttribute("href", trimmed(other.address()));
    }
  }

  private static String trimmed(String address) {
    return address.substring(0, address.length() - 1);
  }

  @ParameterizedTest
  @CsvSource({"360, LIGHT", "1400, DARK", "3840, LIGHT"})
  void nothingSticksOutAtAnyWidth(int width, com.microsoft.playwright.options.ColorScheme scheme) {
    try (Page other =
        chromium
            .browser()
            .newPage(
                new Browser.NewPageOptions().setViewportSize(width, 800).setColorScheme(scheme))) {
      other.navigate(server.address());
      assertThat(other.locator("tbody tr")).containsText("leader");
      Object wide = other.evaluate("document.documentElement.scrollWidth");
      assertThat(((Number) wide).intValue()).isLessThanOrEqualTo(width);
    }
  }

  /** A page of a feed whose cursors count its events. */
  private static CompletableFuture<QueryReply> eventsUpTo(int last, QueryRequest query) {
    try {
      String after = ListEventsRequest.parseFrom(query.getCall().getBody()).getAfter();
      EventPage.Builder events = EventPage.newBuilder().setCursor("" + last);
      for (int n = Integer.parseInt("0" + after) + 1; n <= last; n++) {
        events.addEventsBuilder().setCursor("" + n);
      }
      return CompletableFuture.completedFuture(
          QueryReply.newBuilder().setBody(events.build().toByteString()).build());
    } catch (InvalidProtocolBufferException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Test
  void anEventSourceGetsEachEventOnceAlthoughItsGatewayRestartsWhileNoNodeAnswers()
      throws IOException {
    int port = URI.create(server.address()).getPort();
    page.navigate(server.address() + "icon.svg");
    node.queries = query -> eventsUpTo(2, query);
    page.evaluate(
        """
        () => {
          Object.assign(window, { ids: [], opens: 0, source: new EventSource("/api/v1/events") });
          source.onopen = () => opens++;
          source.onmessage = (event) => ids.push(event.lastEventId);
        }
        """);
    page.waitForCondition(() -> page.evaluate("ids.length").equals(2));

    server.close();
    node.close();
    server = serve(port);
    page.waitForCondition(() -> (Boolean) page.evaluate("opens > 1 || source.readyState === 2"));
    assertThat(page.evaluate("source.readyState")).isNotEqualTo(2);

    server.close();
    node = new ScriptedNode(new ScriptedLog());
    node.queries = query -> eventsUpTo(5, query);
    server = serve(port);
    page.waitForCondition(() -> (Boolean) page.evaluate("ids.includes('5')"));
    assertThat(page.evaluate("ids.join()")).isEqualTo("1,2,3,4,5");
  }
}
