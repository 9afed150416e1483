package io.rialto.chaos;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.rialto.client.console.ConsoleServer;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.trading.quotes.ScriptedQuoteProxy;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.calls.CallsProto;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.RosterGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A trader and a viewer ask a console for a student, on every route that it serves, over a real
 * node. {@code RosterPrivacyTest} does the same with gRPC, for every role.
 */
@Tag("full")
@Tag("suite-console")
class ConsolePrivacyTest {
  private static final String LOGIN = "student7";
  private static final String SURNAME = "Quorbington";
  private static final String NUMBER = "N90817263";
  private static final String PASSWORD = "correct horse battery";

  private final HttpClient http = HttpClient.newHttpClient();
  private final ScriptedQuoteProxy proxy = new ScriptedQuoteProxy("key1");
  private NodeCluster cluster;
  private ConsoleServer console;

  /** What a browser shows, and what a program does. */
  private record Visitor(String cookie, String token) {}

  @BeforeEach
  void start(@TempDir Path work) throws IOException {
    proxy.writeKeys(work.resolve("keys"));
    cluster = new NodeCluster(work, "n1");
    cluster.addOptions("--quote-proxy=" + proxy.endpoint(), "--quote-keys=" + work.resolve("keys"));
    cluster.addOptions("--open");
    cluster.startAll();
    cluster.execute(TestNode.add("tom", 100_00));
    ClientOptions nodes = ClientOptions.of(List.of(cluster.endpoint("n1")));
    addUsers(nodes);
    console =
        new ConsoleServer(
            nodes,
            new ConsoleOptions(
                new InetSocketAddress("127.0.0.1", 0),
                null,
                false,
                List.of(),
                "",
                null,
                work.resolve("machine-keys"),
                List.of()));
  }

  private static void addUsers(ClientOptions nodes) {
    try (AccessClient anybody = AccessClient.connect(nodes);
        AccessClient root = AccessClient.connect(nodes.withLogIn("root", PASSWORD))) {
      anybody.call(
          AccessGrpc.getCloseMethod(),
          CloseRequest.newBuilder().setUser("root").setPassword(PASSWORD).build());
      addUser(root, "tom", Role.TRADER);
      addUser(root, "vic", Role.VIEWER);
      PutStudentsRequest.Builder put = PutStudentsRequest.newBuilder();
      put.addChangesBuilder()
          .setUser(LOGIN)
          .setIsNew(true)
          .getDetailsBuilder()
          .setName("Zenobia " + SURNAME)
          .setNumber(NUMBER);
      root.call(RosterGrpc.getPutStudentsMethod(), put.build());
    }
  }

  private static void addUser(AccessClient root, String user, Role role) {
    root.call(
        AccessGrpc.getPutUserMethod(),
        PutUserRequest.newBuilder().setUser(user).setIsNew(true).setRole(role).build());
    String code =
        root.call(
                AccessGrpc.getMakeCodeMethod(), MakeCodeRequest.newBuilder().setUser(user).build())
            .getPasswordCode();
    root.call(
        AccessGrpc.getSetPasswordMethod(),
        SetPasswordRequest.newBuilder()
            .setUser(user)
            .setCode(code)
            .setNewPassword(PASSWORD)
            .build());
  }

  @AfterEach
  void stop() {
    console.close();
    cluster.close();
    proxy.close();
  }

  @Test
  void noRouteTellsANameOrANumberToAnyoneButAnAdministrator() {
    Visitor root = logIn("root");
    String deposit =
        "{\"clientId\":\"d\",\"user\":\"" + LOGIN + "\",\"type\":\"deposit\",\"amount\":\"1\"}";
    assertThat(text(post(root, "/api/v1/transfers", deposit))).startsWith("20");
    assertThat(text(post(root, "/api/v1/methods/SetRules?user=root", "{\"ranking\":\"everyone\"}")))
        .startsWith("200");
    // First, so that whatever the console keeps of an answer is there to be found.
    assertThat(answers(root, "/call/class")).contains(SURNAME, NUMBER);
    assertThat(answers(root, "/call/class-csv")).contains(SURNAME, NUMBER);

    for (String user : List.of("tom", "vic")) {
      Visitor visitor = logIn(user);
      Map<String, String> seen = new TreeMap<>();
      seen.put("live socket", firstMessage(visitor, "/live"));
      seen.put("account socket", firstMessage(visitor, "/account?user=" + LOGIN));
      console.paths().stream()
          .sorted(Comparator.comparing(path -> path.matches(".*/log-?out")))
          .forEach(path -> seen.put(path, answers(visitor, path)));

      assertThat(seen)
          .allSatisfy(
              (path, text) ->
                  assertThat(text).as("%s at %s", user, path).doesNotContain(SURNAME, NUMBER));
      // The requests were good enough to be answered.
      assertThat(List.of("/api/v1/ranking", "/api/v1/methods/*", "/call/method"))
          .allSatisfy(path -> assertThat(seen.get(path)).contains("\"user\":\"" + LOGIN + "\""));
    }
  }

  private Visitor logIn(String user) {
    String body = "{\"user\":\"" + user + "\",\"password\":\"" + PASSWORD + "\"}";
    String cookie =
        send(post(new Visitor("none=", ""), "/call/log-in", body))
            .headers()
            .allValues("Set-Cookie")
            .stream()
            .filter(set -> set.contains("=rialto_"))
            .findAny()
            .orElseThrow()
            .split(";", -1)[0];
    return new Visitor(cookie, cookie.substring(cookie.indexOf('=') + 1));
  }

  /** To GET and POST, for the student and for nobody in particular. */
  private String answers(Visitor visitor, String path) {
    return Stream.of(LOGIN, "")
        .flatMap(user -> requests(visitor, path, user))
        .map(this::text)
        .collect(Collectors.joining("\n"));
  }

  private Stream<HttpRequest.Builder> requests(Visitor visitor, String path, String user) {
    String query = user.isEmpty() ? "" : "?user=" + user;
    String body = user.isEmpty() ? "{}" : "{\"user\":\"" + user + "\"}";
    Stream<String> methods =
        CallsProto.getDescriptor().findServiceByName("TradingCalls").getMethods().stream()
            .map(MethodDescriptor::getName);
    if (path.equals("/call/method")) {
      return methods.map(
          name ->
              post(
                  visitor,
                  path,
                  "{\"method\":\"%s\",\"user\":\"%s\",\"request\":%s}"
                      .formatted(name, user, body)));
    }
    if (path.equals("/api/v1/methods/*")) {
      return methods.map(name -> post(visitor, path.replace("*", name) + query, body));
    }
    String target = path.replace("*", LOGIN) + query;
    return path.endsWith(".js")
        ? Stream.of(request(visitor, target)).filter(any -> user.isEmpty())
        : Stream.of(request(visitor, target), post(visitor, target, body));
  }

  private HttpRequest.Builder request(Visitor visitor, String target) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(console.address()).resolve(target))
            .header("Cookie", visitor.cookie());
    return visitor.token().isEmpty()
        ? request
        : request.header("Authorization", "Bearer " + visitor.token());
  }

  private HttpRequest.Builder post(Visitor visitor, String target, String body) {
    return request(visitor, target)
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", UUID.randomUUID().toString())
        .POST(BodyPublishers.ofString(body));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), BodyHandlers.ofString())
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  private String text(HttpRequest.Builder request) {
    HttpResponse<String> answer = send(request);
    return answer.statusCode()
        + " "
        + answer.headers().allValues("Content-Disposition")
        + answer.body();
  }

  private String firstMessage(Visitor visitor, String target) {
    StringBuilder message = new StringBuilder();
    CompletableFuture<String> first = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
            message.append(part);
            if (isLast) {
              first.complete(message.toString());
            }
            return WebSocket.Listener.super.onText(socket, part, isLast);
          }
        };
    WebSocket socket =
        http.newWebSocketBuilder()
            .header("Cookie", visitor.cookie())
            .buildAsync(
                URI.create(console.address().replaceFirst("http", "ws")).resolve(target), listener)
            .join();
    try {
      return first.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    } finally {
      socket.abort();
    }
  }
}
