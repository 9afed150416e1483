package io.rialto.client.console;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.ops.ReverseProxy;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.shape.SecretText;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A console behind a reverse proxy, whose cluster's authentication is disabled while it runs. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PublishedConsoleTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String SUMMARY = "api/v1/summary?user=ann";
  private static final String DEPOSIT = "{\"command\":\"ADD\",\"user\":\"ann\",\"amount\":\"1\"}";

  @TempDir private Path folder;
  private ScriptedNode node;
  private ConsoleServer console;

  @BeforeEach
  void startNode() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.guard.password = "right";
  }

  @AfterEach
  void stop() {
    console.close();
    node.close();
  }

  private void publish(boolean isOpen) throws IOException {
    console =
        new ConsoleServer(
            ClientOptions.of(List.of(node.endpoint())),
            new ConsoleOptions(
                new InetSocketAddress("127.0.0.1", 0),
                null,
                isOpen,
                List.of(),
                "",
                null,
                folder.resolve("keys"),
                List.of(),
                ReverseProxy.of("https://contest.test", List.of())));
    assertThat(send(post("call/who", "{}")).body()).contains("\"isClosed\":true");
  }

  private HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(console.address() + path));
  }

  private HttpRequest.Builder post(String path, String body) {
    return to(path)
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", "k")
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private void awaitPage(int status) {
    await().atMost(PATIENCE).until(() -> send(to("")).statusCode() == status);
  }

  @Test
  void itServesNobodyUntilAuthenticationIsEnabledAgain() throws IOException {
    publish(false);

    node.guard.password = null;

    awaitPage(503);
    for (HttpRequest.Builder request :
        List.of(
            to(SUMMARY),
            to(SUMMARY).header("Authorization", "Bearer any"),
            post("api/v1/commands", DEPOSIT),
            post("call/who", "{}"),
            post("call/users", "{}"))) {
      HttpResponse<String> refused = send(request);
      assertThat(refused.statusCode()).isEqualTo(503);
      assertThat(refused.body()).contains("access enable", "--open");
    }
    assertThat(node.requests).isEmpty();

    node.guard.password = "right";

    awaitPage(200);
  }

  @Test
  void withOpenItGoesOnServing() throws IOException {
    publish(true);

    node.guard.password = null;

    await()
        .atMost(PATIENCE)
        .until(() -> send(post("call/who", "{}")).body().contains("administrator"));
    assertThat(send(post("api/v1/commands", DEPOSIT)).statusCode()).isEqualTo(200);
  }

  @Test
  void beforeItLearnsOfTheChangeNoVisitorReachesANodeWithoutAToken() throws IOException {
    node.guard.password = null;
    node.guard.who = WhoAmIReply.newBuilder().setIsClosed(true).build();
    publish(false);

    for (HttpRequest.Builder request :
        List.of(
            post("api/v1/commands", DEPOSIT),
            post("api/v1/commands", DEPOSIT).header("Authorization", "Basic eA=="),
            post("api/v1/commands", DEPOSIT).header("Cookie", "rialto-=x"),
            to(SUMMARY),
            to("trades.csv").header("Authorization", "Bearer any"),
            to("holdings.csv").header("Cookie", "__Host-rialto-="),
            post("call/account", "{\"user\":\"ann\"}"))) {
      node.guard.tokens.clear();
      send(request);

      assertThat(node.guard.tokens).containsOnly("Bearer " + SecretText.NO_LOGIN);
    }
  }

  @Test
  void itAlsoStopsIfTheNodesDenyItForLackOfACertificate() throws IOException {
    publish(false);

    node.refusal = () -> ScriptedLog.refusal(ResultCode.PERMISSION_DENIED);
    node.guard.password = null;

    awaitPage(503);
  }

  @Test
  void openStreamsEnd() throws Exception {
    node.queries = _ -> completedFuture(QueryReply.getDefaultInstance());
    publish(false);
    send(post("api/v1/login", "{\"user\":\"ann\",\"password\":\"right\"}"));
    HttpRequest follow =
        to("api/v1/events?user=ann")
            .header("Accept", "text/event-stream")
            .header("Authorization", "Bearer token-1")
            .build();
    HttpResponse<InputStream> events = HTTP.send(follow, HttpResponse.BodyHandlers.ofInputStream());
    CompletableFuture<Integer> pageClosed = openPage();
    assertThat(console.api().streams()).isOne();

    node.guard.password = null;

    assertThat(pageClosed).succeedsWithin(PATIENCE).isEqualTo(1013);
    await().atMost(PATIENCE).until(() -> console.api().streams() == 0);
    events.body().close();
  }

  /** Completes with the code with which its socket is closed. */
  private CompletableFuture<Integer> openPage() {
    CompletableFuture<Integer> closed = new CompletableFuture<>();
    WebSocket.Listener page =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code);
            return null;
          }
        };
    URI live = URI.create(console.address().replace("http", "ws") + "live");
    HTTP.newWebSocketBuilder().buildAsync(live, page).join();
    return closed;
  }
}
