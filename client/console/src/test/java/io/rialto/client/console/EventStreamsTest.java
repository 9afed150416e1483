package io.rialto.client.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Context;
import io.rialto.client.browser.ApiSpecification;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.shape.Throttling;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Server-sent events and pages, from a node whose cursors count its events. */
@Tag("full")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EventStreamsTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ApiSpecification SPECIFICATION = ApiSpecification.in(Path.of("../.."));
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<Socket> sockets = new ArrayList<>();
  private ScriptedNode node;
  private ConsoleServer gateway;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    gateway =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    gateway.close();
    node.close();
  }

  /** A null reply keeps the call open. */
  private void feed(Function<ListEventsRequest, QueryReply> replies) {
    node.queries =
        query -> {
          try {
            QueryReply reply =
                replies.apply(ListEventsRequest.parseFrom(query.getCall().getBody()));
            return reply == null ? new CompletableFuture<>() : completedFuture(reply);
          } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(e);
          }
        };
  }

  private static QueryReply page(ListEventsRequest asked, int events) {
    int after = Integer.parseInt("0" + asked.getAfter());
    int last = Math.min(events, after + asked.getLimit());
    EventPage.Builder page = EventPage.newBuilder().setCursor("" + last).setMore(last < events);
    IntStream.rangeClosed(after + 1, last)
        .forEach(n -> page.addEventsBuilder().setCursor("" + n).setUser(asked.getUser()));
    return QueryReply.newBuilder().setBody(page.build().toByteString()).build();
  }

  private static QueryReply.Builder emptyUpTo(String cursor) {
    return QueryReply.newBuilder()
        .setBody(EventPage.newBuilder().setCursor(cursor).build().toByteString());
  }

  private HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(gateway.address() + "api/v1" + path));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return SPECIFICATION.check(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()));
  }

  /** HTTP/1.0 has no chunks. Nothing is read until the lines are asked for. */
  private Stream<String> follow(String lastId) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.connect(
        new InetSocketAddress(
            InetAddress.getLoopbackAddress(), URI.create(gateway.address()).getPort()));
    String request =
        "GET /api/v1/events?user=a&after=0 HTTP/1.0\r\nHost: localhost\r\nAccept: text/event-stream\r\n";
    socket
        .getOutputStream()
        .write((request + "Last-Event-ID: " + lastId + "\r\n\r\n").getBytes(UTF_8));
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
        .lines()
        .dropWhile(line -> !line.isEmpty())
        .filter(line -> !line.isEmpty());
  }

  @Test
  void aRankingFileIsWholeOrFails() throws Exception {
    RankingPage.Builder page = RankingPage.newBuilder();
    page.addAccountsBuilder().getPortfolioBuilder().setUser("ann");
    QueryReply last = QueryReply.newBuilder().setBody(page.build().toByteString()).build();
    QueryReply first =
        QueryReply.newBuilder().setBody(page.setNext("a").build().toByteString()).build();
    QueryReply expired =
        QueryReply.newBuilder()
            .setCode(ResultCode.RULE_FAILED)
            .setReason("RANKING_EXPIRED")
            .build();
    HttpRequest file = to("/ranking.csv").build();

    // Only a request for a later page contains its cursor.
    node.queries =
        query ->
            completedFuture(query.getCall().getBody().toStringUtf8().contains("a") ? last : first);
    assertThat(HTTP.send(file, HttpResponse.BodyHandlers.ofLines()).body()).hasSize(3);
    node.queries =
        query ->
            completedFuture(
                query.getCall().getBody().toStringUtf8().contains("a") ? expired : first);
    assertThatThrownBy(() -> HTTP.send(file, HttpResponse.BodyHandlers.ofString()))
        .isInstanceOf(IOException.class);
    assertThat(send(to("/ranking?after=a")).statusCode()).isEqualTo(410);
  }

  @Test
  void aStreamResumesAdvancesByHeartbeatsAndEndsAtAGapWithoutSkippingIt() throws Exception {
    feed(
        asked ->
            switch (asked.getAfter()) {
              case "5" -> emptyUpTo("7").build();
              case "7" ->
                  emptyUpTo("9").setCode(ResultCode.RULE_FAILED).setReason("EVENTS_LOST").build();
              default -> page(asked, 5);
            });

    List<String> lines = follow("4").toList();

    assertThat(lines)
        .map(line -> line.replaceFirst(" \\{.*", ""))
        .containsExactly("id: 5", "data:", ": heartbeat", "id: 7", "event: error", "data:");
    for (String type : List.of("text/event-stream", "application/json")) {
      HttpResponse<String> gap = send(to("/events?after=7").header("Accept", type));
      assertThat(gap.statusCode()).isEqualTo(410);
      assertThat("data: " + gap.body().strip())
          .contains("EVENTS_LOST", "\"cursor\":\"9\"")
          .isEqualTo(lines.get(5));
    }
  }

  @Test
  void aStreamOutlastsAnOutageAndEndsWhenTheGatewayDrains() throws Exception {
    feed(asked -> page(asked, 0));
    Iterator<String> lines = follow("").iterator();
    assertThat(lines.next()).isEqualTo(": heartbeat");
    node.queries =
        query -> CompletableFuture.failedFuture(io.grpc.Status.UNAVAILABLE.asException());
    await().atMost(PATIENCE).until(() -> lines.next().startsWith(": waiting"));
    feed(asked -> page(asked, 1));
    await().atMost(PATIENCE).until(() -> lines.next().startsWith("data:"));

    gateway.gracefulStop().drain(Duration.ZERO);

    assertThat(lines).toIterable().isSubsetOf(": heartbeat", "id: 1");
  }

  @Test
  void aFollowerWhoDoesNotReadStopsThePollsAndMissesNothing() throws Exception {
    AtomicInteger written = new AtomicInteger();
    feed(
        asked -> {
          written.set(Integer.parseInt(asked.getAfter()));
          return page(asked, Integer.MAX_VALUE);
        });
    Stream<String> lines = follow("");
    AtomicInteger before = new AtomicInteger();
    await()
        .atMost(PATIENCE)
        .during(Duration.ofMillis(300))
        .until(() -> before.getAndSet(written.get()) == before.get() && before.get() > 200);

    int wanted = written.get() + 2_000;
    assertThat(lines.filter(line -> line.startsWith("id: ")).limit(wanted).toList())
        .isEqualTo(IntStream.rangeClosed(1, wanted).mapToObj(n -> "id: " + n).toList());
    sockets.get(0).close();
    await().atMost(PATIENCE).until(() -> gateway.api().streams() == 0);
  }

  @Test
  void moreFollowersThanAConnectionTakesLeaveRoomForCommands() throws Exception {
    Map<String, Context> polls = new ConcurrentHashMap<>();
    feed(
        asked -> {
          if (asked.getWaitMillis() == 0) {
            return emptyUpTo(asked.getAfter()).build();
          }
          polls.put(asked.getAfter(), Context.current());
          return null;
        });
    for (int follower = 0; follower < 270; follower++) {
      assertThat(follow("" + follower).findFirst()).hasValue(": heartbeat");
    }

    await()
        .atMost(PATIENCE)
        .until(() -> polls.values().stream().filter(call -> !call.isCancelled()).count() > 256);
    node.refusal =
        () ->
            Reply.newBuilder()
                .setCode(ResultCode.OVERLOADED)
                .setMessage(Throttling.TIER + "1")
                .setRetryAfterMillis(1_500)
                .build();
    HttpResponse<String> limited =
        send(
            to("/transfers")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"clientId\":\"c\",\"user\":\"a\",\"type\":\"deposit\",\"amount\":\"1\"}")));

    assertThat(limited.statusCode()).isEqualTo(429);
    assertThat(limited.headers().firstValue("Retry-After")).hasValue("2");
    assertThat(node.requests).extracting(ExecuteRequest::getRequestId).containsOnly("");
  }

  @Test
  void pagesAreShortOnlyWhileTheBudgetIsUsedUp() throws Exception {
    CompletableFuture<QueryReply> held = new CompletableFuture<>();
    AtomicInteger waiting = new AtomicInteger();
    node.queries =
        query -> {
          waiting.incrementAndGet();
          return held;
        };
    int pages = ConsoleLimits.API_PAGED_ITEMS_MAX / ConsoleLimits.API_PAGE_ITEMS_MAX;
    HttpRequest.Builder large = to("/events?user=a&limit=5000");
    List<CompletableFuture<HttpResponse<Void>>> inFlight =
        Stream.generate(() -> HTTP.sendAsync(large.build(), HttpResponse.BodyHandlers.discarding()))
            .limit(pages)
            .toList();
    await().atMost(PATIENCE).until(() -> waiting.get() >= pages);
    feed(asked -> emptyUpTo("limit-" + asked.getLimit()).build());

    assertThat(send(large).body()).contains("limit-" + ConsoleLimits.API_SHORT_PAGE_ITEMS);
    held.complete(emptyUpTo("0").build());
    inFlight.forEach(CompletableFuture::join);
    await().atMost(PATIENCE).until(() -> send(large).body().contains("limit-1000"));
  }

  @Test
  void aNodeThatLacksANewTokenDoesNotRefuseItsUser() throws Exception {
    WhoAmIReply nobody = WhoAmIReply.newBuilder().setIsClosed(true).build();
    node.guard.who = nobody;
    feed(
        asked -> {
          node.guard.who = nobody.toBuilder().setUser("ann").setRole(Role.TRADER).build();
          return page(asked, 1);
        });

    assertThat(send(to("/events")).body()).contains("\"user\":\"ann\"");
  }

  private void assertAsksToReconnect(String path, String why, int seconds) throws Exception {
    long startNanos = System.nanoTime();
    HttpResponse<String> stream =
        HTTP.send(
            to(path).headers("Accept", "text/event-stream", "Cache-Control", "no-cache").build(),
            HttpResponse.BodyHandlers.ofString());

    assertThat(stream.statusCode()).isEqualTo(200);
    assertThat(stream.headers().firstValue("Content-Type")).hasValue("text/event-stream");
    assertThat(stream.headers().firstValueAsLong("Retry-After")).hasValue(seconds);
    assertThat(stream.body())
        .matches(": waiting: \".*" + why + ".*\"\nretry: " + seconds + "000\n");
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
        .isGreaterThan(Duration.ofSeconds(1));
  }

  @Test
  void aStreamAtARateLimitOrAtAStoppingGatewayIsAskedToReconnect() throws Exception {
    feed(
        asked ->
            emptyUpTo("9")
                .setCode(ResultCode.OVERLOADED)
                .setMessage(Throttling.TIER + "1\nid: 9")
                .setRetryAfterMillis(1_500)
                .build());
    assertAsksToReconnect("/events?user=a", "id: 9", 2);
    assertThat(send(to("/events?user=a").header("Accept", "text/event-stream")).statusCode())
        .isEqualTo(429);
    assertThat(send(to("/events?user=a")).statusCode()).isEqualTo(429);

    gateway.gracefulStop().drain(Duration.ZERO);

    assertAsksToReconnect("/events", "stopping", 1);
    assertThat(send(to("/events").header("Accept", "text/event-stream")).statusCode())
        .isEqualTo(503);
    assertThat(send(to("/events")).statusCode()).isEqualTo(503);
    assertThat(
            send(to("/rules").headers("Accept", "text/event-stream", "Cache-Control", "no-cache"))
                .statusCode())
        .isEqualTo(503);
  }

  @Test
  void aFollowerWhomNoNodeCanIdentifyGetsNoEventAndIsRefusedLater() throws Exception {
    node.guard.who = WhoAmIReply.newBuilder().setIsClosed(true).build();
    feed(asked -> page(asked, 1));
    assertAsksToReconnect("/events", "does not know this token", 1);

    feed(asked -> QueryReply.newBuilder().setCode(ResultCode.NOT_LOGGED_IN).build());

    assertThat(send(to("/events").header("Accept", "text/event-stream")).statusCode())
        .isEqualTo(401);
  }
}
