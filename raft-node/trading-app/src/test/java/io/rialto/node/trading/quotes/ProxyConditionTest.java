package io.rialto.node.trading.quotes;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.rialto.proto.cluster.ProxyFault;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.shape.PriceProblems;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the status and the log say of one quote proxy. */
class ProxyConditionTest {
  private static final Status REFUSED =
      Status.UNAVAILABLE
          .withDescription("io exception")
          .withCause(new ConnectException("Connection refused"));
  private static final QuoteProxyStatus SIMULATED =
      QuoteProxyStatus.newBuilder().setSourceName("simulated").build();

  private long nanos;
  private final List<String> log = new ArrayList<>();
  private final ProxyCondition proxy = new ProxyCondition("p:1", () -> nanos);
  private final ProxyAlarm alarm = new ProxyAlarm((level, line) -> log.add(level + " " + line));

  @Test
  void aProxyThatIsDownIsLoggedOnceAndSoIsItsReturn() {
    proxy.unanswered(REFUSED);
    assertThat(reason()).as("it may be starting").isEmpty();
    for (int minute = 0; minute < 30; minute++) {
      proxy.unanswered(REFUSED);
      assertThat(reason()).isEqualTo(PriceProblems.PROXY_DOWN);
      pass(Duration.ofMinutes(1));
    }
    proxy.answered(SIMULATED);

    assertThat(reason()).isEmpty();
    assertThat(reason()).isEmpty();
    assertThat(log)
        .containsExactly(
            "WARN no new prices: quote proxy p:1 does not answer: connection refused",
            "INFO quote proxy p:1 answers again");
  }

  @Test
  void aFrozenProxyIsNotTakenForASlowSource() {
    proxy.beginAsking();
    assertThat(timeout().problem()).isEqualTo(PriceProblems.SOURCE_ERROR);
    pass(Duration.ofSeconds(4));
    assertThat(timeout().forTrader()).isEqualTo("no quote proxy answers");

    proxy.unanswered(Status.DEADLINE_EXCEEDED);

    assertThat(proxy.fault().map(ProxyFault::getDetail))
        .hasValue("quote proxy p:1 does not answer: no reply within 6000 ms");
  }

  @Test
  void aSourceThatIsDownCountsUntilItGivesAPriceAndOnlyTheLogNamesTheSymbol() {
    proxy.answered(SIMULATED);
    failTwice(PriceProblems.SOURCE_DOWN, "quote source s:2, ABC: unknown host", 0);
    proxy.priced(true);
    pass(Duration.ofMinutes(90));

    assertThat(reason()).isEqualTo(PriceProblems.SOURCE_DOWN);
    assertThat(proxy.fault().orElseThrow().getAgeMinutes()).isEqualTo(90);
    assertThat(proxy.fault().orElseThrow().toString()).doesNotContain("ABC");
    proxy.priced(false);
    assertThat(reason()).isEmpty();
    assertThat(log)
        .containsExactly(
            "WARN no new prices: the price source (simulated) of quote proxy p:1 does not answer"
                + " (UNAVAILABLE: quote source s:2, ABC: unknown host)",
            "INFO quote proxy p:1 can give new prices again");
  }

  @Test
  void aSourceThatHangsIsReportedAfterTwoTimeouts() {
    proxy.failed("ABC", timeout(), 0);
    assertThat(reason()).isEmpty();
    proxy.failed("ABC", timeout(), 0);
    assertThat(reason()).isEqualTo(PriceProblems.SOURCE_DOWN);
  }

  @Test
  void invalidRepliesCountFromTheThirdSymbol() {
    for (String symbol : List.of("A", "A", "A", "B", "C")) {
      assertThat(reason()).isEmpty();
      proxy.failed(symbol, call(PriceProblems.SOURCE_ERROR, "no JSON"), 2_000);
    }
    assertThat(reason()).isEqualTo(PriceProblems.SOURCE_ERROR);
  }

  @Test
  void theProxysStatusTellsOfKeyRateLimitAndBudgetWithoutAnyOrder() {
    assertThat(reasonWith(source().setKeyRejected(true))).isEqualTo(PriceProblems.KEY_REJECTED);
    assertThat(reasonWith(source().setPausedMillis(1))).isEqualTo(PriceProblems.RATE_LIMITED);
    assertThat(reasonWith(source().setDayLeft(0))).isEqualTo(PriceProblems.BUDGET);
    assertThat(reasonWith(source().setDayLeft(1).setMinuteLeft(0))).isEmpty();
    assertThat(log).hasSize(4).first().asString().contains("(finnhub)", "rejects the API key");
  }

  @Test
  void aBudgetThatComesAndGoesIsLoggedOnceAMinute() {
    for (int round = 0; round < 12; round++) {
      failTwice(PriceProblems.BUDGET, "this minute's budget is used up", 10_000);
      assertThat(reason()).isEqualTo(PriceProblems.BUDGET);
      pass(Duration.ofSeconds(10));
      assertThat(reason()).isEmpty();
    }
    assertThat(log)
        .map(line -> line.substring(0, 4))
        .containsExactly("WARN", "INFO", "WARN", "INFO");
  }

  @Test
  void aTraderIsToldTheCauseWithoutAddressesOrExceptions() {
    QuoteFailure nothing = QuoteFailure.getDefaultInstance();
    QuoteFailure error = QuoteFailure.newBuilder().setProblem(PriceProblems.SOURCE_ERROR).build();
    Status unforeseen = Status.INTERNAL.withDescription("bad URL https://h/q?token=secret");

    assertThat(FailedCall.of(REFUSED, nothing, true).forTrader())
        .isEqualTo("no quote proxy answers");
    assertThat(FailedCall.of(unforeseen, error, false).forTrader())
        .isEqualTo("the price source sends no valid reply");
    assertThat(call(PriceProblems.SOURCE_DOWN, "quote source s:2, ABC").forTrader())
        .isEqualTo("the price source does not answer");
    assertThat(call(PriceProblems.BUDGET, "used up; the next is possible in 5 s").forTrader())
        .isEqualTo("used up; the next is possible in 5 s");
  }

  private FailedCall timeout() {
    return FailedCall.of(
        Status.DEADLINE_EXCEEDED, QuoteFailure.getDefaultInstance(), proxy.isMute());
  }

  private static FailedCall call(String problem, String description) {
    return FailedCall.of(
        Status.UNAVAILABLE.withDescription(description),
        QuoteFailure.newBuilder().setProblem(problem).build(),
        false);
  }

  private void failTwice(String problem, String description, long retryAfterMillis) {
    proxy.failed("ABC", call(problem, description), retryAfterMillis);
    proxy.failed("ABC", call(problem, description), retryAfterMillis);
  }

  private static HttpSourceStatus.Builder source() {
    return HttpSourceStatus.newBuilder().setName("finnhub");
  }

  private String reasonWith(HttpSourceStatus.Builder source) {
    proxy.answered(QuoteProxyStatus.newBuilder().setHttpSource(source).build());
    return reason();
  }

  /** Looks as the leader does every two seconds. */
  private String reason() {
    alarm.saw(proxy, true, nanos);
    return proxy.fault().map(ProxyFault::getReason).orElse("");
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
  }
}
