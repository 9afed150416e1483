package io.rialto.client.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.rialto.client.scripted.ScriptedRoster.student;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.Media;
import io.rialto.client.browser.Chromium;
import io.rialto.client.cli.Json;
import io.rialto.client.cli.RankingCsv;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.Nodes;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.calls.ActivityPage;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PriceRefresh;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.TakeBackDepositRequest;
import io.rialto.proto.calls.TransferPage;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** A teacher's and a student's pages in a class, on a phone, against a scripted node. */
@Timeout(240)
@Tag("full")
@Tag("suite-console")
class ClassPageTest {
  private static final long NOW = System.currentTimeMillis();
  private static final String MARKUP = "=<img src=x onerror=alert(1)>";

  @AutoClose private static Chromium chromium;

  private final List<String> complaints = new ArrayList<>();
  private final Map<String, Message> replies = new ConcurrentHashMap<>();
  private final RankingPage.Builder ranking = RankingPage.newBuilder().setTimeMillis(NOW);
  private final ActivityPage.Builder activity = ActivityPage.newBuilder();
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
    node.queries = query -> CompletableFuture.completedFuture(answer(query));
    page = chromium.browser().newPage(new Browser.NewPageOptions().setViewportSize(360, 740));
    page.setDefaultTimeout(Chromium.PATIENCE_MILLIS);
    page.onPageError(complaints::add);
    enroll("ann", "Ann Ångström", "Period 3", 4);
    enroll("bob", MARKUP, "Period 3", 0);
    enroll("cy", "Cy Young", "Period 4", -1);
    node.roster.put(student("dee", "Dee Li", "0045", "Period 4").setHasPassword(false));
  }

  @AfterEach
  void close() {
    page.close();
    server.close();
    node.close();
    assertThat(complaints).isEmpty();
  }

  /** With an account. A negative count is unknown. */
  private void enroll(String user, String name, String group, int trades) {
    node.roster.put(student(user, name, "", group));
    ranking
        .addAccountsBuilder()
        .setRank(ranking.getAccountsCount())
        .getPortfolioBuilder()
        .setUser(user)
        .setValueCents(98_750_00)
        .setProfitCents(-1_250_00)
        .setGrossDepositsCents(ScriptedContest.CASH_CENTS);
    var account = activity.addAccountsBuilder().setUser(user);
    if (trades >= 0) {
      account.setTrades(trades).setStocks(trades / 2).setLastTradeMillis(trades > 0 ? NOW : 0);
    }
  }

  private QueryReply answer(QueryRequest query) {
    if (ScriptedMarket.isFor(query)) {
      return ScriptedMarket.reply(ScriptedMarket.answer(query, NOW));
    }
    String method = query.getCall().getType().replaceAll(".*\\.|Request", "");
    boolean isFinal =
        method.equals("GetRanking")
            && query
                .getCall()
                .getBody()
                .endsWith(GetRankingRequest.newBuilder().setFinal(true).build().toByteString());
    if (isFinal && !ranking.hasClosing()) {
      return QueryReply.newBuilder().setCode(ResultCode.RULE_FAILED).setReason("NO_CLOSE").build();
    }
    if (method.equals("GetPortfolio")) {
      return QueryReply.newBuilder().setCode(ResultCode.UNKNOWN_USER).build();
    }
    Message reply = replies.getOrDefault(method, Rules.getDefaultInstance());
    return QueryReply.newBuilder().setBody(reply.toByteString()).build();
  }

  private void open(String user, String view) throws IOException {
    Role role = user.equals("root") ? Role.ADMINISTRATOR : Role.TRADER;
    node.guard.who = WhoAmIReply.newBuilder().setIsClosed(true).setUser(user).setRole(role).build();
    node.status =
        Nodes.status("n1", 9, io.rialto.proto.cluster.Role.LEADER, "")
            .setSymbols(Symbols.EXCHANGE)
            .build();
    replies.put("GetRanking", ranking.build());
    replies.put("ListActivity", activity.build());
    replies.put(
        "GetRules",
        Rules.newBuilder()
            .setDeposits("administrators")
            .setStartingCashCents(ScriptedContest.CASH_CENTS)
            .setClosesMillis(ranking.getClosing().getTimeMillis())
            .build());
    // Playwright's imitation of a socket throws if it is closed early, as after a login.
    page.addInitScript("WebSocket = undefined");
    String feed =
        role == Role.TRADER
            ? ScriptedContest.account(ScriptedContest.THURSDAY)
            : "{\"life\": \"1\", \"logIndex\": 9, \"logTime\": "
                + NOW
                + ", \"quotes\": [], \"accounts\": []}";
    page.route("**/call/account", route -> fulfill(route, "{\"messages\": [" + feed + "]}"));
    server =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
    page.navigate(server.address() + view);
  }

  private static void fulfill(Route route, String json) {
    route.fulfill(new Route.FulfillOptions().setBody(json));
  }

  private void press(String label) {
    page.getByLabel(label, new Page.GetByLabelOptions().setExact(true)).click();
  }

  private void confirm(String... names) {
    assertThat(page.locator("dialog .names bdi")).hasText(names);
    assertThat(node.requests).isEmpty();
    page.click("dialog .main");
  }

  private Command sent() {
    page.waitForCondition(() -> !node.requests.isEmpty());
    return node.requests.get(0).getCommand();
  }

  private Locator cells(String heading) {
    return page.locator(".class [data-heading='" + heading + "']");
  }

  @Test
  void theTeacherSeesFiltersEditsAndExportsTheClass() throws IOException {
    open("root", "#class");

    assertThat(page.locator(".class tbody th a"))
        .hasText(new String[] {MARKUP, "Ann Ångström", "Cy Young", "Dee Li"});
    assertThat(cells("Trades")).hasText(new String[] {"0", "4", "unknown", "0"});
    assertThat(cells("Return")).hasText(new String[] {"−1.25%", "−1.25%", "−1.25%", "–"});
    assertThat(page.locator(".class .halt"))
        .hasText(new String[] {"no trades", "not logged in", "no trades"});
    assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
    assertThat(page.locator(".class").evaluate("(panel) => panel.scrollWidth - panel.clientWidth"))
        .isEqualTo(0);
    assertThat(Chromium.faults(page)).isEmpty();

    page.selectOption(".class [name=group]", "Period 4");
    assertThat(page.locator("#class-summary")).containsText("2 students, 1 not logged in");
    press("Edit cy");
    page.fill("dialog [name=name]", "Сай Янг");
    page.route(
        "**/call/edit-student",
        route -> fulfill(route, "{\"name\": \"UNAVAILABLE\", \"message\": \"no leader\"}"),
        new Page.RouteOptions().setTimes(1));
    page.click("dialog .main");
    assertThat(page.locator("dialog .caution")).hasText("no leader");
    page.click("dialog .main");
    assertThat(page.locator(".class tbody th a")).hasText(new String[] {"Dee Li", "Сай Янг"});
    assertThat(page.waitForDownload(() -> press("Download gradebook CSV")).path())
        .content(UTF_8)
        .startsWith("\uFEFFname,")
        .contains("\"Dee Li\",\"'0045\",\"Period 4\"", "\"Сай Янг\"")
        .doesNotContain("Period 3");
  }

  @Test
  void theTeacherImportsARosterAndPrintsOnlyTheCards() throws IOException {
    open("root", "#class");

    // Its ignored column makes it larger than any other call may be.
    page.fill(
        ".roster textarea",
        "Name,Group,Note\nCy Young,Period 5\n<i>Eve</i>,Period 5," + "x".repeat(300_000));
    page.click(".roster form .main");
    assertThat(page.locator("#roster-summary")).containsText("1 new, 1 to decide");
    String login = page.locator(".roster [data-heading=Login]").last().innerText();
    page.getByLabel("Decision for line 2").selectOption("cy");
    assertThat(page.locator("#roster-summary")).containsText("1 new, 1 changed");
    press("Import");
    press("Make 2 cards");
    page.click("dialog .main");

    assertThat(page.locator(".login-card header b")).hasText(new String[] {"Dee Li", "<i>Eve</i>"});
    assertThat(page.locator(".login-card code").last()).hasText("CODE-" + login);
    assertThat(node.roster.details("cy").getGroup()).isEqualTo("Period 5");
    assertThat(Chromium.faults(page)).isEmpty();
    page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    assertThat(page.innerText("body").strip()).isEqualTo(page.innerText(".card-sheet").strip());
  }

  /** As a cluster: a client id keeps its first verdict, also a rejection. */
  private static final class Resets {
    final Map<String, Boolean> verdicts = new HashMap<>();
    final List<String> accepted = new ArrayList<>();
    boolean losesReplies = true;

    void handle(Route route) {
      JsonNode question = Json.MAPPER.readTree(route.request().postData());
      if (!question.path("method").asString().equals("ResetAccount")) {
        route.resume();
        return;
      }
      String user = question.path("user").asString();
      String clientId = question.at("/request/clientId").asString();
      if (!verdicts.containsKey(clientId)) {
        boolean hasRoom = !verdicts.isEmpty();
        verdicts.put(clientId, hasRoom);
        if (hasRoom) {
          accepted.add(user);
        }
      }
      if (!verdicts.get(clientId)) {
        fulfill(route, "{\"kind\": \"rejected\", \"detail\": \"TOO_MANY_ACTIONS\"}");
      } else if (losesReplies) {
        route.abort();
      } else {
        fulfill(route, "{\"kind\": \"done\"}");
      }
    }
  }

  @Test
  void aResetSurvivesAFullQueueLostRepliesAndAReloadAndResetsNobodyTwice() throws IOException {
    Resets resets = new Resets();
    page.route("**/call/method", resets::handle);
    open("root", "#class");
    press("Reset everybody");
    confirm(MARKUP, "Ann Ångström", "Cy Young");
    page.waitForCondition(() -> resets.accepted.size() == 3);

    page.reload();
    assertThat(page.locator("#interrupted")).containsText("3 students");
    resets.losesReplies = false;
    press("Finish the reset");
    confirm(MARKUP, "Ann Ångström", "Cy Young");

    assertThat(page.locator("#said")).containsText("3 accounts are reset.");
    assertThat(page.locator("#interrupted")).hasCount(0);
    assertThat(resets.accepted).containsExactlyInAnyOrder("ann", "bob", "cy");
  }

  @Test
  void aDepositIsTakenBackAndTheContestIsEnded() throws IOException {
    TransferPage.Builder transfers = TransferPage.newBuilder();
    for (String id : List.of("open", "gone", "withdrawn")) {
      transfers
          .addTransfersBuilder()
          .setId(id)
          .setType(id.equals("withdrawn") ? "withdrawal" : "deposit")
          .setTakenBack(id.equals("gone"))
          .setStatus("completed")
          .setAmountCents(500_00);
    }
    ranking.getAccountsBuilder(0).getPortfolioBuilder().setGrossDepositsCents(100_500_00);
    replies.put("ListTransfers", transfers.build());
    open("root", "#class");

    press("Take back deposit of ann");
    assertThat(page.locator("dialog h2")).containsText("Ann Ångström");
    assertThat(page.locator("dialog li")).hasText(Pattern.compile("500.00 on"));
    page.click("dialog .main");
    assertThat(sent())
        .isEqualTo(Commands.call("ann", TakeBackDepositRequest.newBuilder().setId("open").build()));

    node.requests.clear();
    press("End the contest now");
    confirm(MARKUP, "Ann Ångström", "Cy Young", "Dee Li");
    assertThat(sent())
        .isEqualTo(Commands.call("root", SetRulesRequest.newBuilder().setClosesMillis(-1).build()));
  }

  @Test
  void onlyThoseKnownNeverToHaveTradedAreLeftOutInBatchesThatFit() throws IOException {
    List<String> idle = new ArrayList<>(List.of("bob"));
    IntStream.range(100, 210).forEach(number -> idle.add("s" + number));
    IntStream.range(100, 140).forEach(number -> idle.add("t".repeat(61) + number));
    idle.stream().skip(1).forEach(user -> enroll(user, "", "", 0));
    enroll("eve", "Reset after the close", "", 0);
    activity.getAccountsBuilder(activity.getAccountsCount() - 1).setResetMillis(NOW);
    ranking.getClosingBuilder().setFinal(true).setTimeMillis(NOW - 1);
    open("root", "#class");

    assertThat(page.locator(".class tbody tr")).hasCount(100);
    press("Leave out those who never traded");
    assertThat(page.locator("dialog .names li")).hasCount(idle.size());
    assertThat(page.locator("dialog .caution")).containsText("unknown for 2 students");
    page.click("dialog .main");

    assertThat(page.locator("#said")).containsText("now leaves out 151 students");
    List<String> leftOut = new ArrayList<>();
    for (var request : node.requests) {
      var batch = CorrectRankingRequest.parseFrom(request.getCommand().getCall().getBody());
      assertThat(batch.getLeaveOutCount()).isLessThanOrEqualTo(100);
      assertThat(batch.getSerializedSize()).isLessThanOrEqualTo(2_048);
      leftOut.addAll(batch.getLeaveOutList());
    }
    assertThat(leftOut).isEqualTo(idle);
  }

  @Test
  void theTeacherIsNotToldToDepositAndATypedLoginIgnoresCase() throws IOException {
    node.guard.users = List.of(UserEntry.newBuilder().setUser("ann").build());
    open("root", "#trade");

    assertThat(page.locator(".staff")).containsText("not ranked");
    assertThat(page.locator("form[name=add]")).hasCount(0);

    page.fill("[name=person]", "Ann");
    page.keyboard().press("Enter");
    assertThat(page.locator(".summary h2")).hasText(Pattern.compile("Ann Ångström.? \\(ann\\)"));
    page.fill("form[name=add] input", "12.50");
    page.keyboard().press("Enter");
    assertThat(MakeTransferRequest.parseFrom(sent().getCall().getBody()).getAmountCents())
        .isEqualTo(12_50);

    page.click("nav [href='#rules']");
    page.getByLabel("Account to reset").fill("ANN");
    page.keyboard().press("Enter");
    assertThat(page.locator("dialog h2")).hasText("Reset the account of ann?");
  }

  @Test
  void anAddressThatIsNotForTheLoggedInStudentSaysSo() throws IOException {
    open("gus", "#join=secret");
    assertThat(page.locator("main h2")).hasText("You are logged in as gus");
    page.getByText("Continue as gus").click();
    assertThat(page.locator(".sections")).isVisible();

    page.navigate(server.address() + "#class");
    assertThat(page.locator("#misdirected")).containsText("for administrators");

    page.navigate(server.address() + "#join=secret");
    assertThat(page.getByText("Log out and join")).isVisible();
    page.route(
        "**/call/log-out",
        route -> {
          node.guard.who = WhoAmIReply.newBuilder().setIsClosed(true).build();
          fulfill(route, "{}");
        });
    page.route("**/call/check-invitation", route -> fulfill(route, "{}"));
    page.getByText("Log out and join").click();
    assertThat(page.locator("form[name=join]")).isVisible();
  }

  @Test
  void loggingOutWorksOfflineAndReachesTheConsoleLater() throws IOException {
    open("gus", "#trade");
    page.route("**/call/log-out", route -> route.abort());
    page.locator(".menu summary").click();
    page.getByText("Log out").click();
    assertThat(page.locator("#log-in")).hasText("Log in");

    page.waitForRequest("**/call/log-out", page::reload);
    assertThat(page.locator("body")).not().containsText("gus");

    page.route(
        "**/call/log-out",
        route -> {
          node.guard.who = WhoAmIReply.newBuilder().setIsClosed(true).build();
          fulfill(route, "{}");
        });
    assertThat(page.locator("#log-in")).hasText("Log in");
    assertThat(page.evaluate("async () => (await import('/log-out.js')).isLoggingOut()"))
        .isEqualTo(false);
  }

  @Test
  void theRankingShowsRealNamesOnlyAfterAClick() throws IOException {
    open("root", "#class");
    assertThat(page.locator("main")).containsText("Ann Ångström");

    page.click("nav [href='#ranking']");
    assertThat(page.locator(".ranking table")).containsText("ann");
    assertThat(page.locator("main")).not().containsText("Ångström");
    press("Show names");
    assertThat(page.locator(".ranking table")).containsText("Ann Ångström");
  }

  @Test
  void aGradebookAtOldPricesNeedsTheTeachersConsent() throws IOException {
    PriceRefresh down =
        PriceRefresh.newBuilder()
            .setStocks(3)
            .setWaiting(2)
            .setProblem("the source is down")
            .build();
    node.refreshes =
        _ ->
            CompletableFuture.completedFuture(
                QueryReply.newBuilder().setBody(down.toByteString()).build());
    open("root", "#class");

    press("Download gradebook CSV");

    assertThat(page.locator("dialog"))
        .containsText("2 of 3 held stocks have no fresh price: the source is down");
    assertThat(page.waitForDownload(() -> page.click("dialog .main")).path())
        .content()
        .contains("Cy Young");
  }

  @Test
  void backReturnsToTheSectionBeforeAndAHaltDisablesConfirm() throws IOException {
    open("gus", "#trade");
    page.locator(".sections").getByText("Order").click();
    assertThat(page.locator(".ticket")).isVisible();
    page.goBack();
    assertThat(page.locator(".trade")).hasAttribute("data-section", "portfolio");

    page.evaluate(
        """
        async () => (await import('/review.js')).showReview(
          { side: 'BUY', symbol: 'AAPL', type: 'market', shares: 1, limit: '', expiresMillis: 0 })
        """);
    assertThat(page.locator(".review .main")).isEnabled();
    HaltPage.Builder halts = HaltPage.newBuilder();
    halts.addHaltsBuilder().setSymbol("AAPL").setReason("move");
    replies.put("ListHalts", halts.build());
    page.evaluate("async () => (await import('/calls.js')).refresh()");
    assertThat(page.locator(".review")).containsText("halted");
    assertThat(page.locator(".review .main")).isDisabled();
  }

  @Test
  void thePageGuardsACellAsTheOtherFilesDo() throws IOException {
    open("gus", "#cluster");
    List<String> parts =
        List.of("", "a", "É", "李", "0", "=", "-", ";", "\"", " ", "\n", "May", "sept", "TRUE");
    List<String> texts =
        parts.stream()
            .flatMap(first -> parts.stream().map(second -> first + second))
            .flatMap(start -> parts.stream().map(third -> start + third))
            .toList();

    List<?> cells =
        (List<?>)
            page.evaluate("async (all) => all.map((await import('/csv.js')).textCell)", texts);

    for (int i = 0; i < texts.size(); i++) {
      RankingPage.Builder one = RankingPage.newBuilder();
      one.addAccountsBuilder().getPortfolioBuilder().setUser(texts.get(i));
      assertThat(RankingCsv.rows(one.build())).startsWith("," + cells.get(i) + ",");
    }
  }
}
