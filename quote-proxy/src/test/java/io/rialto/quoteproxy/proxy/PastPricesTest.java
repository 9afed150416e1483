package io.rialto.quoteproxy.proxy;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.rialto.proto.quotes.PastPrices;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.proto.quotes.PastPricesRequest;
import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.quoteproxy.Endpoint;
import io.rialto.quoteproxy.Limits;
import io.rialto.quoteproxy.PathQuery;
import io.rialto.quoteproxy.simulator.ContestPrices;
import io.rialto.quoteproxy.simulator.QuoteSimulator;
import io.rialto.quoteproxy.simulator.SimulatorOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PastPricesTest {
  private static final long START = 1_700_000_000_000L;
  private static final Endpoint ANY_PORT = new Endpoint("127.0.0.1", 0);

  @TempDir private Path directory;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final List<String> heard = new CopyOnWriteArrayList<>();
  private final List<Socket> unanswered = new CopyOnWriteArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    opened.addAll(unanswered);
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T closedLater(T resource) {
    opened.push(resource);
    return resource;
  }

  /** It serves one quote at a time, so a path that kept its connection would block the next. */
  private QuoteSimulator simulator(Endpoint listen, boolean isMarket) throws IOException {
    Path seed = Files.writeString(directory.resolve("seed"), START + " " + "0".repeat(64));
    return closedLater(
        QuoteSimulator.start(
            SimulatorOptions.standard(listen, 1).withDelayScale(0).withConnectionsMax(1),
            isMarket ? Optional.of(ContestPrices.read(seed).withoutContest()) : Optional.empty()));
  }

  private ProxyUnderTest proxy(Endpoint source, Prices prices) throws Exception {
    return closedLater(
        new ProxyUnderTest(directory, source, prices, Policy.THRIFTY, 60_000, new ManualTime()));
  }

  /** A source that answers each first line so; an empty answer leaves the connection open. */
  private Endpoint scripted(UnaryOperator<String> answers) throws IOException {
    ServerSocket server = closedLater(new ServerSocket(0, 100, InetAddress.getLoopbackAddress()));
    new Thread(
            () -> {
              while (!server.isClosed()) {
                try {
                  answer(server.accept(), answers);
                } catch (IOException closed) {
                  heard.add("(closed)");
                }
              }
            })
        .start();
    return ANY_PORT.withPort(server.getLocalPort());
  }

  private void answer(Socket socket, UnaryOperator<String> answers) throws IOException {
    String line = String.valueOf(reader(socket).readLine());
    heard.add(line);
    String answer = answers.apply(line);
    if (answer.isEmpty()) {
      unanswered.add(socket);
      return;
    }
    try (socket) {
      socket.getOutputStream().write((answer + "\n").getBytes(US_ASCII));
    }
  }

  private static BufferedReader reader(Socket socket) throws IOException {
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
  }

  private static PastPricesRequest request(
      String symbol, int paths, long from, long until, int points) {
    PastPricesRequest.Builder request = PastPricesRequest.newBuilder();
    for (int i = 0; i < paths; i++) {
      request
          .addPathsBuilder()
          .setSymbol(symbol)
          .setFromMillis(from)
          .setUntilMillis(until)
          .setPointsMax(points);
    }
    return request.build();
  }

  private static PastPricesRequest everything() {
    return request("DIS", 1, Long.MIN_VALUE, Long.MAX_VALUE, 1_000);
  }

  private static void assertFails(Status.Code code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .satisfies(e -> assertThat(Status.fromThrowable(e).getCode()).isEqualTo(code));
  }

  @Test
  void aPathEndsNowHasTheTradedPriceAndCountsAsNoRequest() throws Exception {
    QuoteSimulator simulator = simulator(ANY_PORT, true);
    ProxyUnderTest proxy = proxy(simulator.endpoint(), Prices.SIMULATOR);
    SignedQuote quote = proxy.quote("DIS", "ada");
    long traded = quote.getQuoteServerTimeMillis();

    PastPricesReply all = proxy.blocking().getPastPrices(everything());
    PastPricesReply one = proxy.blocking().getPastPrices(request("DIS", 1, traded, traded, 2));

    assertThat(quote.getCryptokey()).startsWith("contest:market:");
    assertThat(all.getStartMillis()).isEqualTo(START);
    assertThat(all.getPrices(0).getTimesMillisList())
        .hasSizeBetween(500, 1_000)
        .allMatch(time -> time <= System.currentTimeMillis());
    assertThat(one.getPrices(0).getPricesCentsList()).containsExactly(quote.getPriceCents());
    assertThat(List.of(simulator.hits(), proxy.status().getHits(), proxy.status().getCalls()))
        .containsOnly(1L);
  }

  @Test
  void theLargestCallIsAnsweredAndALargerOneRefused() throws Exception {
    ProxyUnderTest proxy = proxy(simulator(ANY_PORT, true).endpoint(), Prices.SIMULATOR);
    String longest = "A".repeat(20);

    assertThat(
            proxy
                .blocking()
                .getPastPrices(request(longest, 200, Long.MIN_VALUE, Long.MAX_VALUE, 2))
                .getPricesList())
        .hasSize(200)
        .allMatch(path -> path.getPricesCentsCount() == 2);
    assertThat(
            proxy
                .blocking()
                .getPastPrices(request("DIS", 2, Long.MAX_VALUE, Long.MAX_VALUE, 2))
                .getPricesList())
        .hasSize(2)
        .allMatch(path -> path.getPricesCentsCount() == 0);
    for (PastPricesRequest bad :
        List.of(
            request("DIS", 201, 0, 1, 2),
            request("DIS", 3, 0, 1, 1_000),
            request("DIS", 1, 0, 1, 1),
            request("DIS", 1, 0, 1, -1),
            request("dis", 1, 0, 1, 2),
            request("A\nB", 1, 0, 1, 2))) {
      assertFails(Status.Code.INVALID_ARGUMENT, () -> proxy.blocking().getPastPrices(bad));
    }
  }

  @Test
  void theModelIsKnownWithoutAQuoteAndFollowsARestartedSimulator() throws Exception {
    QuoteSimulator market = simulator(ANY_PORT, true);
    Endpoint address = market.endpoint();
    ProxyUnderTest proxy = proxy(address, Prices.SIMULATOR);
    await().until(() -> proxy.status().getPriceModel().equals("market"));

    market.close();
    assertFails(Status.Code.UNAVAILABLE, () -> proxy.blocking().getPastPrices(everything()));
    simulator(address, false);

    await().until(() -> proxy.status().getPriceModel().equals("legacy"));
    assertThat(proxy.blocking().getPastPrices(everything()).getPricesList())
        .containsExactly(PastPrices.newBuilder().setSymbol("DIS").build());
    assertThat(proxy.status().getFailed()).isZero();
  }

  @Test
  void theLegacyServerIsAskedForQuotesAlone() throws Exception {
    ProxyUnderTest proxy = proxy(scripted(line -> "1.00," + line + ",1,key"), Prices.LEGACY);

    assertThat(proxy.blocking().getPastPrices(everything()).getStartMillis()).isZero();
    proxy.quote("DIS", "ada");

    assertThat(heard).containsExactly("DIS,ada");
  }

  @Test
  void anOlderSimulatorsComplaintMeansNoPath() throws Exception {
    ProxyUnderTest proxy =
        proxy(scripted(line -> "ERROR a request is SYM,userid"), Prices.SIMULATOR);

    assertThat(proxy.blocking().getPastPrices(everything()).getPricesList())
        .containsExactly(PastPrices.newBuilder().setSymbol("DIS").build());
    assertThat(proxy.status().getPriceModel()).isEmpty();
  }

  @Test
  void blockedPathsDelayNoScheduledFetchAndFurtherOnesAreRefused() throws Exception {
    ProxyUnderTest proxy =
        proxy(
            scripted(line -> line.equals("PATHS") ? "" : "1.00," + line + ",1,key"),
            Prices.SIMULATOR);
    proxy.quote("IBM", "ada");
    List<Future<PastPricesReply>> calls = new ArrayList<>();
    for (int i = 0; i <= Limits.PATH_CALLS_MAX + Limits.PATH_CALLS_WAITING_MAX; i++) {
      calls.add(proxy.future().getPastPrices(everything()));
    }
    await().until(() -> unanswered.size() >= Limits.PATH_CALLS_MAX);
    await().until(() -> calls.stream().anyMatch(Future::isDone));

    proxy.quote(
        ProxyUnderTest.request("DIS", "ada", 0).toBuilder()
            .setPurpose(QuotePurpose.SCHEDULE)
            .build());

    List<Future<PastPricesReply>> done = calls.stream().filter(Future::isDone).toList();
    assertThat(done).hasSize(1);
    assertFails(Status.Code.RESOURCE_EXHAUSTED, done.get(0)::get);
  }

  @Test
  void callersThatHoldEveryPathThreadOfTheSimulatorDelayNoQuote() throws Exception {
    QuoteSimulator simulator = simulator(ANY_PORT, true);
    ProxyUnderTest proxy = proxy(simulator.endpoint(), Prices.SIMULATOR);
    proxy.quote("IBM", "ada");
    for (int i = 0; i < Limits.PATH_CALLS_MAX + Limits.PATH_CALLS_WAITING_MAX; i++) {
      Socket silent = new Socket(InetAddress.getLoopbackAddress(), simulator.endpoint().port());
      closedLater(silent).getOutputStream().write("PATHS\n".getBytes(US_ASCII));
    }

    assertThat(proxy.quote("DIS", "ada").getPriceCents()).isPositive();
    assertFails(Status.Code.RESOURCE_EXHAUSTED, () -> proxy.blocking().getPastPrices(everything()));
  }

  @Test
  void randomLinesAreEitherRefusedOrWithinWhatWasAsked() {
    Random random = new Random(113);
    List<String> words = List.of("DIS", "", "-1", "2", "5", "7", "9", "12", "9".repeat(20), "x\t");
    PathQuery asked = new PathQuery("DIS", 5, 9, 2);
    int queries = 0;
    int paths = 0;
    for (int round = 0; round < 5_000; round++) {
      String line =
          random
              .ints(random.nextInt(7), 0, words.size())
              .mapToObj(words::get)
              .collect(Collectors.joining(" "));
      try {
        assertThat(PathQuery.parse(line).line()).isEqualTo(line);
        queries++;
      } catch (IllegalArgumentException refused) {
        assertThat(refused.getMessage()).doesNotContain("\t");
      }
      try {
        PastPrices path = SimulatorPaths.path(asked, line);
        assertThat(path.getTimesMillisList()).isSorted().isSubsetOf(5L, 7L, 9L);
        assertThat(path.getPricesCentsList())
            .hasSameSizeAs(path.getTimesMillisList())
            .doesNotContain(-1L);
        paths += path.getTimesMillisCount();
      } catch (IOException | NumberFormatException refused) {
        assertThat(line).isNotEmpty();
      }
    }
    assertThat(List.of(queries, paths)).allMatch(accepted -> accepted > 10);
  }
}
