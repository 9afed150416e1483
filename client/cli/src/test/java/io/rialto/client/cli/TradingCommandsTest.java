package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The trading verbs against a scripted node on virtual time, where no busy host adds a retry. */
@Timeout(120)
class TradingCommandsTest {

  private ScriptedNode node;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CommandLineRun run(String... arguments) {
    return CommandLineRun.onVirtualTime(node, arguments);
  }

  @ParameterizedTest
  @CsvSource({
    "ADD, add alice 123.45, '', 12345",
    "QUOTE, quote alice abc, ABC, 0",
    "BUY, buy alice ABC 200, ABC, 20000",
    "COMMIT_BUY, commit-buy alice, '', 0",
    "CANCEL_BUY, cancel-buy alice, '', 0",
    "SELL, sell alice ABC 200.5, ABC, 20050",
    "COMMIT_SELL, commit-sell alice, '', 0",
    "CANCEL_SELL, cancel-sell alice, '', 0",
    "SET_BUY_AMOUNT, set-buy-amount alice ABC 1, ABC, 100",
    "SET_BUY_TRIGGER, set-buy-trigger alice ABC 1, ABC, 100",
    "CANCEL_SET_BUY, cancel-set-buy alice ABC, ABC, 0",
    "SET_SELL_AMOUNT, set-sell-amount alice ABC 1, ABC, 100",
    "SET_SELL_TRIGGER, set-sell-trigger alice ABC 1, ABC, 100",
    "CANCEL_SET_SELL, cancel-set-sell alice ABC, ABC, 0",
    "DISPLAY_SUMMARY, display-summary alice, '', 0"
  })
  void eachTradingCommandHasAVerb(CommandKind kind, String words, String symbol, long cents) {
    CommandLineRun run = run((words + " --number 7").split(" "));
    assertThat(run.exitCode()).as(run.error()).isZero();
    assertThat(node.requests).hasSize(1);
    assertThat(node.requests.get(0).getRequestId()).isNotEmpty();
    assertThat(node.requests.get(0).getCommand())
        .isEqualTo(
            Command.newBuilder()
                .setKind(kind)
                .setUser("alice")
                .setSymbol(symbol)
                .setAmountCents(cents)
                .setNumber(7)
                .build());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"-1", "1e9", "0", "1.005", "99999999999999999999", "", "+1", "1.", ".5", "1,000"})
  void aBadAmountIsRefusedByNameAndNothingIsSent(String amount) {
    CommandLineRun run = run("add", "alice", amount);
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error()).contains("\"" + amount + "\"", "usage: ./rialto add --help");
    assertThat(run.error().lines()).hasSize(2);
    assertThat(run.out()).isEmpty();
    assertThat(node.requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"alice, .AB", "alice, A_1", "'a,b', ABC", "'a b', ABC", "zoë, ABC", "alice, ''"})
  void aBadUserOrSymbolIsRefusedAndNothingIsSent(String user, String symbol) {
    CommandLineRun run = run("quote", user, symbol);
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error()).containsAnyOf("user ", "symbol ");
    assertThat(node.requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "commit-buy alice --order 7, 7, 0, 0",
    "sell alice ABC --shares 3, 0, 3, 0",
    "set-buy-amount alice ABC 50 --limit 9.5, 0, 0, 950",
    "set-sell-amount alice ABC --shares 3 --limit 9.5, 0, 3, 950"
  })
  void termsAreSentWithTheirCommand(String words, long order, long shares, long limitCents) {
    assertThat(run(words.split(" ")).exitCode()).isZero();
    assertThat(node.requests.get(0).getCommand())
        .extracting(Command::getOrder, Command::getShares, Command::getLimitCents)
        .containsExactly(order, shares, limitCents);
  }

  @Test
  void aTickerIsSentAndAClustersRefusalOfItIsAUsageError() {
    assertThat(run("quote", "alice", "m&m.ns").out()).contains("orders place alice buy 'M&M.NS' 1");

    String fault = "symbol \"AAPL\" is not 1 to 3 ASCII letters";
    node.refusal =
        () -> Reply.newBuilder().setCode(ResultCode.INVALID_ARGUMENT).setMessage(fault).build();
    CommandLineRun refused = run("quote", "alice", "AAPL", "--json");
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.error()).contains(fault, "cluster symbols exchange");
    assertThat(refused.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "buy alice ABC",
        "buy",
        "add alice 5 6",
        "add alice 5 --nonsense",
        "commit-buy alice --order 0",
        "buy alice ABC 5 --shares 1",
        "set-buy-amount alice ABC --shares 1",
        "set-buy-amount alice ABC 5 --limit 0"
      })
  void tooLittleOrTooMuchIsAUsageError(String words) {
    CommandLineRun run = run(words.split(" "));
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(node.requests).isEmpty();
  }

  @Test
  void aReplyAsJsonHasEveryFieldAndNullForWhatItLacks() throws IOException {
    Reply reply =
        Reply.newBuilder()
            .setLogIndex(12)
            .setTerm(3)
            .setLogTimeMillis(1_000)
            .setNumber(8)
            .setSymbol("ABC")
            .setPriceCents(9_620)
            .setShares(2)
            .setAmountCents(19_240)
            .setExpiresAtMillis(61_000)
            .build();
    node.refusal = () -> reply;
    CommandLineRun run = run("buy", "alice", "abc", "200", "--json", "--request-id", "id-1");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .isEqualToIgnoringNewLines(
            "{\"command\":\"BUY\",\"user\":\"alice\",\"kind\":\"done\",\"code\":0,\"name\":\"OK\","
                + "\"message\":\"\",\"detail\":null,\"logIndex\":12,\"term\":3,\"logTime\":1000,\"number\":8,"
                + "\"duplicate\":false,\"requestId\":\"id-1\",\"attempts\":1,\"symbol\":\"ABC\","
                + "\"price\":\"96.20\",\"shares\":2,\"amount\":\"192.40\",\"order\":null,"
                + "\"expiresAt\":61000,\"quoteTime\":null,\"sourceTime\":null,"
                + "\"cryptokey\":null,\"needed\":null,\"available\":null,"
                + "\"summary\":null}");
    assertThat(run.error()).isEmpty();
  }

  @Test
  void aRejectionNamesTheRuleAndTheFigures() throws IOException {
    Reply reply =
        Reply.newBuilder()
            .setCode(ResultCode.INSUFFICIENT_FUNDS)
            .setMessage("needs 276.83, available 12.00")
            .setLogIndex(5)
            .setNeeded(27_683)
            .setAvailable(1_200)
            .build();
    node.refusal = () -> reply;
    CommandLineRun text = run("buy", "alice", "ABC", "300");
    assertThat(text.exitCode()).isEqualTo(1);
    assertThat(text.error()).contains("INSUFFICIENT_FUNDS: needs 276.83, available 12.00");
    assertThat(text.out()).isEmpty();
    JsonNode json = Json.MAPPER.readTree(run("buy", "alice", "ABC", "300", "--json").out());
    assertThat(json.get("kind").asString()).isEqualTo("rejected");
    assertThat(json.get("code").asInt()).isEqualTo(2001);
    assertThat(json.get("needed").asString()).isEqualTo("276.83");
    assertThat(json.get("available").asString()).isEqualTo("12.00");
  }

  @Test
  void whatNeverHappenedAndWhatMayHaveHappenedHaveTheirOwnExitCodes() {
    node.refusal = () -> ScriptedLog.refusal(ResultCode.OVERLOADED);
    CommandLineRun retry = run("add", "alice", "5", "--deadline", "3");
    assertThat(retry.exitCode()).isEqualTo(3);
    assertThat(retry.error()).contains("nothing happened", "OVERLOADED");
    node.refusal = () -> ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
    CommandLineRun unknown =
        CommandLineRun.onVirtualTime(
            node, "add", "alice", "5", "--deadline", "1", "--request-id", "again");
    assertThat(unknown.exitCode()).isEqualTo(4);
    assertThat(unknown.error())
        .as("this may be a repeat, so the time is counted from the first run")
        .contains("outcome unknown", "--request-id again", "9 minutes of the start of the first")
        .doesNotContain("from now");
  }

  @Test
  void aFirstRunSaysHowLongItsNewRequestIdIsSafe() {
    node.refusal = () -> ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
    CommandLineRun run =
        CommandLineRun.onVirtualTime(node, "add", "alice", "5", "--deadline", "150");
    assertThat(run.error()).contains("That run must end within 6 minutes from now");
  }

  @Test
  void aClusterOfFormat11GivesARepeatWeeks() {
    node.status = node.status.toBuilder().setRequestIdRetentionMillis(30 * 86_400_000L).build();
    node.refusal = () -> ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
    CommandLineRun run =
        CommandLineRun.onVirtualTime(node, "add", "alice", "5", "--deadline", "30");
    assertThat(run.error()).contains("That run must end within 26 days from now");
  }

  @Test
  void anIdThatIsTooOldDoesNotSayThatNothingHappened() {
    node.refusal =
        () ->
            ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME).toBuilder()
                .setReason(RequestIds.TOO_OLD)
                .build();
    CommandLineRun run = run("add", "alice", "5", "--request-id", RequestIds.dated(1));
    assertThat(run.exitCode()).isEqualTo(4);
    assertThat(run.error()).contains("do not run it again").doesNotContain("nothing happened");
  }

  @Test
  void aRepeatThatDidNothingDoesNotSettleTheFirstRun() {
    node.refusal = () -> ScriptedLog.refusal(ResultCode.OVERLOADED);
    CommandLineRun run =
        CommandLineRun.onVirtualTime(node, "add", "alice", "5", "--request-id", "again");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.error()).contains("it still has", "9 minutes of the start of the first");
  }

  @Test
  void aCommandWhoseRequestIdExpiresBeforeItsDeadlineIsNotToBeRunAgain() {
    node.refusal = () -> ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
    CommandLineRun run =
        CommandLineRun.onVirtualTime(node, "add", "alice", "5", "--deadline", "900");
    assertThat(run.exitCode()).isEqualTo(4);
    assertThat(run.error()).contains("do not run it again").doesNotContain("--request-id");
  }

  @Test
  void aDoneBuySaysWhatItLockedAndWhatToDoNext() {
    Reply reply =
        Reply.newBuilder()
            .setLogIndex(12)
            .setSymbol("ABC")
            .setPriceCents(9_620)
            .setShares(2)
            .setAmountCents(19_240)
            .build();
    node.refusal = () -> reply;
    CommandLineRun run = run("buy", "alice", "ABC", "200");
    assertThat(run.out())
        .contains("buy: done, 2 shares of ABC at 96.20 = 192.40, held until")
        .contains("next: ./rialto commit-buy alice")
        .doesNotContain("\u001b");
  }

  @ParameterizedTest
  @CsvSource({"add alice 1000, ABC", "quote alice IBM, IBM"})
  void theNextStepAfterMoneyOrAPriceIsAnOrder(String words, String symbol) {
    assertThat(run(words.split(" ")).out())
        .contains("next: ./rialto orders place alice buy " + symbol + " 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--deadline=0", "--deadline=99999999", "--number=1000000000000"})
  void anOptionOutOfRangeIsAUsageError(String option) {
    CommandLineRun run = run("add", "alice", "5", option);
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(node.requests).isEmpty();
  }

  @Test
  void aBadEndpointOrClusterIsNamed() {
    CommandLineRun endpoint = CommandLineRun.of("add", "alice", "5", "--endpoints", "nowhere");
    assertThat(endpoint.exitCode()).isEqualTo(2);
    assertThat(endpoint.error()).contains("\"nowhere\" is not an endpoint");
    CommandLineRun cluster = CommandLineRun.of("add", "alice", "5", "--cluster", "/no/such/place");
    assertThat(cluster.exitCode()).isEqualTo(2);
    assertThat(cluster.error()).contains("/no/such/place");
  }

  @ParameterizedTest
  @ValueSource(strings = {"buy", "summary", "dumplog"})
  void theHelpListsTheExitCodes(String verb) {
    CommandLineRun run = CommandLineRun.of(verb, "--help");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("Exit codes:", "0   done", "4   no answer", "--json");
  }
}
