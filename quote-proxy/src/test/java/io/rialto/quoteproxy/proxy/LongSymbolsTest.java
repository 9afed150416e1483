package io.rialto.quoteproxy.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Status;
import io.rialto.proto.quotes.BreakerState;
import io.rialto.proto.shape.QuoteFailures;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.quoteproxy.Endpoint;
import io.rialto.quoteproxy.PriceOptions;
import io.rialto.quoteproxy.ScriptedSource;
import io.rialto.quoteproxy.simulator.Fault;
import io.rialto.quoteproxy.simulator.QuoteSimulator;
import io.rialto.quoteproxy.simulator.SimulatorOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The simulator prices long symbols, and a real legacy server's failure to do so is final. */
class LongSymbolsTest {
  private static final Endpoint ANY_PORT = new Endpoint("127.0.0.1", 0);
  private static final SimulatorOptions PROMPT =
      SimulatorOptions.standard(ANY_PORT, 1).withDelayScale(0);

  @TempDir Path directory;

  @Test
  void aServerThatCutsOrDropsLongSymbolsIsAskedOnceForEach() throws Exception {
    try (ScriptedSource legacy =
            new ScriptedSource(
                request ->
                    request.startsWith("DROP")
                        ? null
                        : ScriptedSource.right(request.replaceFirst("^(...)[^,]*", "$1")));
        ProxyUnderTest proxy = new ProxyUnderTest(directory, legacy.endpoint())) {
      for (int i = 0; i < 48; i++) {
        String symbol = (i < 24 ? "AAPL" : "DROP") + i / 2;
        assertThat(QuoteFailures.in(catchThrowable(() -> proxy.quote(symbol, "joe"))).getReason())
            .isEqualTo(RejectionDetail.UNSUPPORTED_SYMBOL);
      }
      assertThat(legacy.hits()).isEqualTo(24);
      assertThat(proxy.status().getBreaker()).isEqualTo(BreakerState.CLOSED);
      assertThat(proxy.quote("ABC", "joe").getPriceCents()).isEqualTo(12_34);
    }
  }

  @Test
  void aFaultIsNotFinalOnceTheServerHasPricedALongSymbol() throws Exception {
    try (ScriptedSource source = new ScriptedSource(ScriptedSource::right);
        ProxyUnderTest proxy = new ProxyUnderTest(directory, source.endpoint())) {
      proxy.quote("AAPL", "joe");
      source.answersWith(request -> "nonsense\n");
      assertThat(Status.fromThrowable(catchThrowable(() -> proxy.quote("MSFT", "joe"))).getCode())
          .isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  @Test
  void theSimulatorHasTheSamePricesOverTcpAndHttp() throws Exception {
    try (QuoteSimulator tcp = QuoteSimulator.start(PROMPT);
        QuoteSimulator http = QuoteSimulator.start(PROMPT);
        ProxyUnderTest first = new ProxyUnderTest(directory.resolve("tcp"), tcp.endpoint());
        ProxyUnderTest second = overHttp(http)) {
      for (String symbol : new String[] {"ABC", "BRK.B", "M&M", "^DJI", "A2345678901234567890"}) {
        assertThat(second.quote(symbol, "joe").getPriceCents())
            .isEqualTo(first.quote(symbol, "joe").getPriceCents());
      }
      assertThat(http.hits()).isEqualTo(5);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "WRONG_SYMBOL, UNKNOWN_SYMBOL",
    "WRONG_USER, RATE_LIMITED",
    "BAD_PRICE, HTTP_ERROR",
    "GARBAGE, HTTP_ERROR",
    "CUT_SHORT, CUT_SHORT",
    "OVERSIZED, OVERSIZED",
    "CLOSE, NO_REPLY"
  })
  void theSimulatorsFaultsAreAProvidersOverHttp(Fault fault, String counted) throws Exception {
    try (QuoteSimulator simulator = QuoteSimulator.start(PROMPT.withFaults(1, Set.of(fault)));
        ProxyUnderTest proxy = overHttp(simulator)) {
      assertThat(catchThrowable(() -> proxy.quote("AAPL", "joe"))).isNotNull();
      assertThat(proxy.status().getFaultsMap()).isEqualTo(Map.of(counted, 1L));
    }
  }

  private ProxyUnderTest overHttp(QuoteSimulator simulator) throws Exception {
    Prices prices =
        CommandLine.populateCommand(
                new PriceOptions(),
                "--prices=finnhub",
                "--prices-url=http://" + simulator.serveHttp(ANY_PORT))
            .prices(directory, Map.of("FINNHUB_API_KEY", "any"));
    return new ProxyUnderTest(
        directory, prices, Policy.THRIFTY, 60_000, new ManualTime(System.currentTimeMillis()));
  }
}
