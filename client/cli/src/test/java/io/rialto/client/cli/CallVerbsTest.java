package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedCalls;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderPage;
import io.rialto.proto.calls.PlaceOrderRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a real cluster does not readily answer; {@code TradingCallsIT} has the rest. */
@Timeout(120)
class CallVerbsTest {
  private final ScriptedCalls node = new ScriptedCalls();

  private CommandLineRun run(String line) {
    return CommandLineRun.onVirtualTime(node, (line + " --deadline 1").split(" ", -1));
  }

  @Test
  void anUnknownOutcomeShowsTheGeneratedClientId() throws IOException {
    CommandLineRun run =
        run("orders place ann sell ABC 3 --stop 9.5 --expires 1970-01-01T01:00:01+01:00 --json");

    PlaceOrderRequest sent =
        PlaceOrderRequest.parseFrom(node.requests.get(0).getCommand().getCall().getBody());
    String id = sent.getClientId();
    assertThat(id).isNotEmpty();
    assertThat(sent)
        .isEqualTo(
            PlaceOrderRequest.newBuilder()
                .setClientId(id)
                .setSide("sell")
                .setSymbol("ABC")
                .setShares(3)
                .setType("stop")
                .setPriceCents(9_50)
                .setExpiresMillis(1_000)
                .build());
    assertThat(run.exitCode()).isEqualTo(ExitCodes.UNKNOWN);
    assertThat(run.out()).contains("\"kind\":\"unknown\"", "\"clientId\":\"" + id + "\"");
    assertThat(run.error()).contains("orders place: ", "--client-id " + id);
  }

  @ParameterizedTest
  @CsvSource({
    "orders place ann buy ABC 1 --limit 1 --stop 2, exclude each other",
    "orders place ann buy ABC 1 --limit 0, out of range",
    "orders place ann buy ABC 1 --expires 1h, with its zone",
    "orders place ann buy ABC 1 --expires 1970-01-01T00:00:00Z, after 1970",
    "transfers deposit ann 1.005, not an amount of money",
    "transfers list ann --client-id=, must not be empty",
    "orders list ann --status=, must not be empty",
    "events ann --after=, must not be empty",
    "events, either a user or --all",
    "events ann --all, either a user or --all",
    "add ann 12 50, Unmatched argument",
    "add ann 12\u00a050, not an amount of money",
    "buy ann ABC 12 50, Unmatched argument",
    "transfers deposit ann 12 50, Unmatched argument",
    "settle ABC 12 50, Unmatched argument",
    "'settle ABC 12,50', not an amount of money",
    "settle ABC, PRICE",
    "split ABC 10, NEW:OLD",
    "split ABC 1.5:1, NEW:OLD",
    "ranking --csv --json, exclude each other",
    "rules set, at least one setting",
    "rules set --starting-cash 100 000, Unmatched argument",
    "rules set --starting-cash=, not an amount of money",
    "rules set --client-id-retention 30, such as 12h"
  })
  void aBadValueIsRefusedUnsent(String line, String why) {
    CommandLineRun run = run(line);

    assertThat(run.error()).contains(why);
    assertThat(run.exitCode()).isEqualTo(ExitCodes.USAGE);
    assertThat(node.requests).isEmpty();
    assertThat(node.queries).isEmpty();
  }

  @Test
  void aFilteredListSkipsEmptyPages() {
    node.answer(OrderPage.newBuilder().setNext("p"));
    node.answer(
        OrderPage.newBuilder()
            .setNext("q")
            .addOrders(Order.newBuilder().setId("o-17").setShares(2).setPriceCents(5)));

    assertThat(run("orders list ann --status filled").out().lines())
        .containsExactly("id    shares  price", "o-17  2       0.05", "to continue: --after q");
  }

  @Test
  void aGapEndsTheEventsWithTheCursorToResumeAt() {
    node.answer(
        EventPage.newBuilder()
            .setCursor("b")
            .setMore(true)
            .addEvents(Event.newBuilder().setCursor("a")));
    node.reject("EVENTS_UNDONE", EventPage.newBuilder().setCursor("x"));

    CommandLineRun run = run("events --all --json");

    assertThat(run.exitCode()).isEqualTo(ExitCodes.REJECTED);
    assertThat(run.out().lines())
        .satisfiesExactly(
            event -> assertThat(event).contains("\"cursor\":\"a\""),
            end -> assertThat(end).contains("\"detail\":\"EVENTS_UNDONE\"", "\"cursor\":\"x\""));
  }

  @Test
  void aFollowerThatLosesTheClusterSaysWhereToContinue() {
    node.answer(EventPage.newBuilder().setCursor("a"));
    node.answer(
        EventPage.newBuilder()
            .setCursor("b")
            .addEvents(Event.newBuilder().setCashChangeCents(-5).setSharesChange(1)));

    CommandLineRun run = run("events ann --follow");

    assertThat(run.exitCode()).isEqualTo(ExitCodes.RETRY);
    assertThat(run.out()).contains("cash -0.05, shares +1", "to continue: --after b");
  }
}
