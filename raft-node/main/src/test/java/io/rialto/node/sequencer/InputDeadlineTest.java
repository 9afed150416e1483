package io.rialto.node.sequencer;

import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.quote;
import static io.rialto.node.sequencer.SteppedLeader.inSession;
import static io.rialto.node.sequencer.SteppedLeader.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.Commands;
import io.rialto.node.trading.TradingLimits;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which commands stop waiting for a price, and when. */
class InputDeadlineTest {
  private final SteppedLeader leader = new SteppedLeader();

  @BeforeEach
  void openAccount() {
    leader.assertDone(leader.send(add("alice", 100_00)));
  }

  @AfterEach
  void close() {
    leader.close();
  }

  @ParameterizedTest
  @CsvSource({"30000, 29000", "4000, 3000", "400, 300"})
  void theMarginIsASecondOrAQuarterOfTheTime(long timeoutMillis, long waitMillis) {
    Waiting command = leader.within(timeoutMillis, request(quote("alice", "ABC")));
    leader.send(command);
    leader.pass(waitMillis - 1);
    assertThat(leader.waits(command)).isTrue();

    leader.pass(1);
    assertThat(leader.refusalOf(command).code()).isEqualTo(ResultCode.QUOTE_UNAVAILABLE);
    assertThat(leader.inFlight()).containsExactly("ABC");
  }

  @Test
  void whatStoodBehindACommandThatIsSentBackHasItsTurn() {
    Waiting deposit = request(add("alice", 1));
    leader.send(leader.within(4_000, request(quote("alice", "ABC"))), deposit);
    leader.pass(3_000);

    leader.assertDone(List.of(deposit));
  }

  @Test
  void aCommandFromTheMiddleTakesTheRestOfItsSessionAlong() {
    long session = leader.openSession();
    Waiting head = inSession(session, 1, quote("alice", "ABC"));
    Waiting hurried = leader.within(4_000, inSession(session, 2, add("alice", 2)));
    Waiting ofOtherSession = inSession(leader.openSession(), 1, add("alice", 4));
    Waiting successor = inSession(session, 3, add("alice", 3));
    leader.send(head);
    leader.send(hurried, ofOtherSession, successor);
    leader.pass(3_000);
    leader.answer("ABC");

    leader.assertDone(List.of(head, ofOtherSession));
    assertThat(List.of(hurried, successor))
        .map(each -> leader.refusalOf(each).message())
        .allMatch(
            message ->
                message.startsWith(
                    "it waited behind an earlier command of the same user: no price of ABC: "));
  }

  @Test
  void theRepeatOfAnAnsweredCommandGetsItsReplyInsteadOfARefusal() {
    leader.assertDone(leader.send(request("first", add("alice", 7))));
    Waiting repeat = leader.within(4_000, request("first", add("alice", 7)));
    leader.send(request(quote("alice", "ABC")), repeat);
    int entries = leader.machine.log().size();
    leader.pass(3_000);

    assertThat(leader.refusalOf(repeat)).isNull();
    assertThat(leader.machine.log().subList(entries, entries + 1))
        .flatMap(entry -> entry.getOperationsList())
        .containsExactly(repeat.operation());
  }

  @Test
  void theRepeatOfAnOrderOrATransferDoesNotWaitForTheRestOfTheBasket() {
    Command order = SteppedLeader.order("alice", "first", "ABC");
    Command deposit =
        Commands.call(
            "alice",
            MakeTransferRequest.newBuilder()
                .setClientId("d")
                .setType("deposit")
                .setAmountCents(1)
                .build());
    long session = leader.openSession();
    leader.send(order, deposit, SteppedLeader.order("alice", "second", "XYZ"));
    leader.answer("ABC");
    int entries = leader.machine.log().size();

    List<Waiting> repeats = leader.send(order, deposit);
    leader.send(inSession(session, 1, order));

    assertThat(leader.machine.log().subList(entries, leader.machine.log().size()))
        .flatMap(entry -> entry.getOperationsList())
        .containsExactly(repeats.get(0).operation(), repeats.get(1).operation());
  }

  @Test
  void theRepeatOfACommandThatWasSentBackLendsItsNumberToTheQuote() {
    leader.send(leader.within(4_000, request("r", quote("alice", "ABC"))));
    leader.pass(3_000);
    List<Waiting> repeat = leader.send(request("r", quote("alice", "ABC")));
    leader.answer("ABC");

    leader.assertDone(repeat);
    assertThat(leader.asked).hasSize(1);
    assertThat(leader.machine.log().get(leader.machine.log().size() - 1).getQuotes(0))
        .extracting(quote -> quote.getForOperation())
        .isEqualTo(1);
  }

  @Test
  void anOutageEndsTheWaitOfAllCommandsThatNeedAPriceAtOnce() {
    List<Waiting> basket =
        leader.send(
            IntStream.range(0, 100).mapToObj(n -> request(quote("alice", "S" + n))).toList());
    List<Waiting> deposit = leader.send(add("alice", 1));
    leader.pass(QuoteLimits.QUOTE_DEADLINE_MILLIS);
    leader.fail("S0", new QuoteUnavailableException("no proxy answers", Reason.NOT_IN_TIME));

    assertThat(basket)
        .map(each -> leader.refusalOf(each).message())
        .allMatch(message -> message.endsWith("no price of S0: no proxy answers"));
    leader.assertDone(deposit);
  }

  @Test
  void shortDeadlinesDoNotLetOneUserFillTheDesk() {
    Waiting last = null;
    for (int n = 0; n <= TradingLimits.USER_LOOKUPS_MAX; n++) {
      last = leader.within(0, request(quote("alice", "S" + n)));
      leader.send(last);
    }
    assertThat(leader.inFlight()).hasSize(TradingLimits.USER_LOOKUPS_MAX);
    assertThat(leader.refusalOf(last).message())
        .isEqualTo("no price of S32: 32 earlier lookups of the user have not ended");

    leader.send(add("bob", 1), quote("bob", "ABC"));
    assertThat(leader.inFlight()).contains("ABC");
  }

  @Test
  void aRequestWhoseClockIsOffIsToldSoAlsoBehindAWaitForAPrice() {
    leader.send(quote("alice", "ABC"));
    Waiting late = request(add("alice", 1)).sentAt(leader.stampMillis() - 3_600_000);
    leader.send(late);

    assertThat(leader.refusalOf(late).clusterTimeMillis()).isEqualTo(leader.stampMillis());
  }
}
