package io.rialto.node.trading.quotes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.cluster.ProxyFault;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.shape.PriceProblems;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProxyWatchTest {
  private final ScriptedQuoteProxy first = new ScriptedQuoteProxy("key1");
  private final ScriptedQuoteProxy second = new ScriptedQuoteProxy("key2");
  private final List<ProxyLink> links =
      List.of(
          new ProxyLink(Transport.plainText(), first.endpoint()),
          new ProxyLink(Transport.plainText(), second.endpoint()));
  private final AtomicLong nanos = new AtomicLong();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final ProxyWatch watch =
      new ProxyWatch(links, nanos::get, (level, line) -> log.add(line));

  @AfterEach
  void close() {
    links.forEach(ProxyLink::close);
    first.close();
    second.close();
  }

  @Test
  void thePriceModelOfTheProxyInUseIsPassedOn() {
    first.source("simulated", "legacy", List.of());
    second.source("simulated", "market", List.of());
    pollUntil(health -> health.getPriceModel().equals("legacy"));

    watch.priced(1, false);

    pollUntil(health -> health.getPriceModel().equals("market"));
  }

  @Test
  void aNewTermDoesNotPlanWithTheBudgetOfAnEarlierOne() {
    pollUntil(health -> watch.budget().isPresent());

    watch.forget();

    assertThat(watch.budget()).isEmpty();
  }

  @Test
  void aSpareProxyThatIsDownIsNamedAndOnlyBothAreAnOutage() throws InterruptedException {
    second.stop();
    PriceHealth partial = pollUntil(health -> !log.isEmpty());
    assertThat(partial.getOutageReason()).isEmpty();
    assertThat(partial.getProxySilent()).isFalse();
    assertThat(partial.getProxyFaultsList())
        .extracting(ProxyFault::getEndpoint, ProxyFault::getReason)
        .containsExactly(tuple(second.endpoint(), PriceProblems.PROXY_DOWN));

    first.stop();
    PriceHealth outage = pollUntil(health -> log.size() == 2);

    assertThat(outage.getOutageReason()).isEqualTo(PriceProblems.PROXY_DOWN);
    assertThat(outage.getProxySilent()).isTrue();
    assertThat(log.get(0))
        .startsWith("prices need another quote proxy: quote proxy " + second.endpoint());
    assertThat(log.get(1)).startsWith("no new prices: quote proxy " + first.endpoint());
  }

  @Test
  void theFailedSourceOfAProxyThatIsNoLongerAskedIsNotShownForEver() {
    sourceFails(0);
    assertThat(watch.health().getProxyFaultsCount()).isOne();

    nanos.addAndGet(Duration.ofMinutes(10).toNanos());
    assertThat(watch.health().getProxyFaultsList()).isEmpty();

    sourceFails(1);
    assertThat(watch.health().getProxyFaultsCount()).isEqualTo(2);
    assertThat(watch.health().getOutageReason()).isEqualTo(PriceProblems.SOURCE_DOWN);
    assertThat(watch.health().getProxySilent()).isFalse();
  }

  private void sourceFails(int place) {
    QuoteFailure said = QuoteFailure.newBuilder().setProblem(PriceProblems.SOURCE_DOWN).build();
    for (String symbol : List.of("A", "B")) {
      watch.failed(place, symbol, FailedCall.of(Status.UNAVAILABLE, said, false), 0);
    }
  }

  private PriceHealth pollUntil(Predicate<PriceHealth> condition) {
    return await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> {
              watch.poll();
              return watch.health();
            },
            condition);
  }
}
