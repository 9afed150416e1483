package io.rialto.quoteproxy.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.shape.QuoteFailures;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.quoteproxy.PriceOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A real proxy in front of the imitated providers, on time that the test moves. */
abstract class HttpProxyTrial {
  static final long MINUTE = 61_000;
  static final String USER = "alice";

  static ImitatedProvider provider;

  @TempDir Path directory;
  ProxyUnderTest proxy;
  Policy policy = Policy.THRIFTY;
  long hitMillis = 60_000;

  @BeforeAll
  static void startProvider(@TempDir Path keys) throws Exception {
    provider = new ImitatedProvider(keys);
  }

  @AfterAll
  static void stopProvider() {
    provider.close();
  }

  @AfterEach
  void noUserWasNamed() throws Exception {
    if (proxy != null) {
      proxy.close();
    }
    List<String> requests = List.copyOf(provider.requests());
    provider.reset();
    assertThat(requests).noneMatch(request -> request.contains(USER));
  }

  /** Starts the proxy, or restarts it on its data; "alpha" is Alpha Vantage in the generic form. */
  void start(String source, String... more) throws Exception {
    Prices prices = prices(source, more);
    ManualTime time = proxy == null ? new ManualTime() : proxy.time;
    if (proxy != null) {
      proxy.close();
    }
    proxy = new ProxyUnderTest(directory, prices, policy, hitMillis, time);
  }

  Prices prices(String source, String... more) {
    List<String> words = new ArrayList<>(List.of("--prices-ca", provider.certificate().toString()));
    words.addAll(
        source.equals("alpha")
            ? List.of(
                "--prices=http",
                "--prices-url="
                    + provider.url()
                    + "/query?function=GLOBAL_QUOTE&symbol={symbol}&apikey={key}",
                "--prices-pointer=/Global Quote/05. price",
                "--prices-time-pointer=/Global Quote/07. latest trading day",
                "--prices-error-pointer=/Note",
                "--prices-error-pointer=/Information",
                "--prices-error-pointer=/Error Message")
            : List.of("--prices", source, "--prices-url", provider.url()));
    words.addAll(List.of(more));
    PriceOptions options = new PriceOptions();
    new CommandLine(options)
        .setOverwrittenOptionsAllowed(true)
        .parseArgs(words.toArray(String[]::new));
    String key = ImitatedProvider.KEY;
    return options.prices(
        directory,
        Map.of("FINNHUB_API_KEY", key, "TWELVE_DATA_API_KEY", key, "PRICES_API_KEY", key));
  }

  static QuoteRequest refresh(String symbol) {
    return ProxyUnderTest.request(symbol, USER, 7).toBuilder().setForTrigger(true).build();
  }

  long cents(String symbol) {
    return proxy.quote(symbol, USER).getPriceCents();
  }

  /** No failure may show the key, the URL or the provider's words. */
  StatusRuntimeException failure(QuoteRequest request) {
    StatusRuntimeException failure =
        catchThrowableOfType(StatusRuntimeException.class, () -> proxy.quote(request));
    assertThat(failure).as("a failure for %s", request.getSymbol()).isNotNull();
    assertThat(failure.getMessage()).doesNotContain("s3cr3t", "127.0.0.1", "https:", "**", "{");
    return failure;
  }

  RejectionDetail rejection(String symbol) {
    StatusRuntimeException failure = failure(ProxyUnderTest.request(symbol, USER, 7));
    assertThat(failure.getStatus().getCode())
        .as(failure.getMessage())
        .isEqualTo(Status.Code.NOT_FOUND);
    return QuoteFailures.in(failure).getReason();
  }

  /** How long the proxy says that a failure lasts which is not final. */
  long pauseMillis(String symbol) {
    StatusRuntimeException failure = failure(ProxyUnderTest.request(symbol, USER, 7));
    QuoteFailure told = QuoteFailures.in(failure);
    assertThat(told.getReasonValue()).as(failure.getMessage()).isZero();
    return told.getRetryAfterMillis();
  }

  static void assertRequests(int count) {
    assertThat(provider.requests()).hasSize(count);
  }
}
