package io.rialto.client.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.browser.ApiSpecification;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the HTTP API says while nodes give no final answer, and while it stops. */
@Timeout(60)
class ApiOutcomesTest {
  static final ApiSpecification SPECIFICATION = ApiSpecification.in(Path.of("../.."));

  private static ConsoleServer gatewayOf(ScriptedNode node) throws IOException {
    return new ConsoleServer(
        ClientOptions.of(List.of(node.endpoint())),
        ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")));
  }

  private static CompletableFuture<HttpResponse<String>> deposit(ConsoleServer gateway) {
    return HttpClient.newHttpClient()
        .sendAsync(
            HttpRequest.newBuilder(URI.create(gateway.address() + "api/v1/commands"))
                .header("Idempotency-Key", "k")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"command\":\"ADD\",\"user\":\"a\",\"amount\":\"1\"}"))
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .thenApply(SPECIFICATION::check);
  }

  @Test
  void retryAndUnknownStayApart() throws IOException {
    try (ScriptedNode full = new ScriptedNode(new ScriptedLog());
        ScriptedNode unsure = new ScriptedNode(new ScriptedLog());
        ConsoleServer one = gatewayOf(full);
        ConsoleServer other = gatewayOf(unsure)) {
      full.refusal =
          () ->
              ScriptedLog.refusal(ResultCode.OVERLOADED).toBuilder()
                  .setRetryAfterMillis(41_001)
                  .build();
      unsure.refusal = () -> ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
      CompletableFuture<HttpResponse<String>> unknown = deposit(other);
      HttpResponse<String> retry = deposit(one).join();

      assertThat(retry.statusCode()).isEqualTo(503);
      assertThat(retry.headers().firstValue("Retry-After")).hasValue("42");
      assertThat(retry.body()).contains("\"kind\":\"retry\"");
      assertThat(unknown.join().statusCode()).isEqualTo(504);
      assertThat(unknown.join().body()).contains("\"kind\":\"unknown\"");
    }
  }

  @Test
  void aKeyThatIsRepeatedAtAnotherGatewayIsTheSameRequest() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog());
        ConsoleServer one = gatewayOf(node);
        ConsoleServer other = gatewayOf(node)) {
      assertThat(deposit(one).join().statusCode()).isEqualTo(200);
      assertThat(deposit(other).join().statusCode()).isEqualTo(200);

      assertThat(node.requests)
          .hasSizeGreaterThan(1)
          .extracting(ExecuteRequest::getRequestId)
          .containsOnly(node.requests.get(0).getRequestId());
    }
  }

  @Test
  void aStoppingGatewayFinishesWhatIsInFlightAndRefusesWhatIsNew() throws Exception {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog());
        ConsoleServer gateway = gatewayOf(node)) {
      node.refusal = () -> ScriptedLog.refusal(ResultCode.OVERLOADED);
      CompletableFuture<HttpResponse<String>> inFlight = deposit(gateway);
      await().until(() -> !node.requests.isEmpty());
      FutureTask<Void> drain =
          new FutureTask<>(
              () -> {
                gateway.gracefulStop().drain(Duration.ZERO);
                return null;
              });
      Thread stopping = new Thread(drain);
      stopping.start();
      await().until(() -> stopping.getState() == Thread.State.TIMED_WAITING);

      assertThat(deposit(gateway).join().body()).contains("\"kind\":\"retry\"", "stopping");
      assertThat(drain).isNotDone();
      node.refusal = () -> null;
      assertThat(inFlight.join().statusCode()).isEqualTo(200);
      drain.get();
    }
  }
}
