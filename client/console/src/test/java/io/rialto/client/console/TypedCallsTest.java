package io.rialto.client.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.atlassian.oai.validator.OpenApiInteractionValidator;
import com.atlassian.oai.validator.model.Request;
import com.atlassian.oai.validator.model.SimpleRequest;
import com.atlassian.oai.validator.model.SimpleResponse;
import com.atlassian.oai.validator.report.LevelResolverFactory;
import com.google.protobuf.ByteString;
import io.rialto.client.browser.ApiSpecification;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.calls.Permission;
import io.rialto.proto.shape.Throttling;
import io.rialto.proto.testcalls.Cash;
import io.rialto.proto.testcalls.TestCallsProto;
import io.rialto.proto.testcalls.TopUpRequest;
import io.rialto.proto.testcalls.Tree;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** HTTP routes and their OpenAPI description follow from a typed call's declaration. */
class TypedCallsTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String TOP_UP = "/api/v1/methods/TopUp";
  private static final String REQUEST = "{\"targetCents\":\"500\"}";

  private static ConsoleServer gatewayOf(ScriptedNode node, String service) throws IOException {
    return gatewayOf(node, "trading", service);
  }

  private static ConsoleServer gatewayOf(ScriptedNode node, String machine, String service)
      throws IOException {
    return new ConsoleServer(
        ClientOptions.of(List.of(node.endpoint())),
        ConsoleOptions.onLoopback(0, Path.of("target", "machine-keys")),
        Optional.of(
            Contract.of(machine, TestCallsProto.getDescriptor().findServiceByName(service))));
  }

  private static HttpRequest.Builder to(ConsoleServer gateway, String path) {
    return HttpRequest.newBuilder(URI.create(gateway.address() + path.substring(1)));
  }

  private static HttpResponse<String> topUp(ConsoleServer gateway) throws Exception {
    return checked(
        gateway,
        to(gateway, TOP_UP + "?user=ann")
            .header("Idempotency-Key", "k")
            .POST(HttpRequest.BodyPublishers.ofString(REQUEST))
            .build());
  }

  private static HttpResponse<String> checked(ConsoleServer gateway, HttpRequest request)
      throws Exception {
    return new ApiSpecification(served(gateway))
        .check(HTTP.send(request, HttpResponse.BodyHandlers.ofString()));
  }

  private static String served(ConsoleServer gateway) throws Exception {
    return HTTP.send(
            to(gateway, "/api/v1/openapi.yaml").build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static OpenApiInteractionValidator describedBy(ConsoleServer gateway) throws Exception {
    return OpenApiInteractionValidator.createForInlineApiSpecification(served(gateway))
        .withLevelResolver(LevelResolverFactory.withAdditionalPropertiesIgnored())
        .build();
  }

  private static List<?> faults(
      OpenApiInteractionValidator api, String request, int status, String reply) {
    return api.validate(
            new SimpleRequest.Builder(Request.Method.POST, TOP_UP)
                .withQueryParam("user", "ann")
                .withHeader("Idempotency-Key", "k")
                .withAuthorization("Bearer t")
                .withContentType("application/json")
                .withBody(request)
                .build(),
            SimpleResponse.Builder.status(status)
                .withContentType("application/json")
                .withBody(reply)
                .build())
        .getMessages();
  }

  @Test
  void aCallIsServedAsDescribed() throws Exception {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog());
        ConsoleServer gateway = gatewayOf(node, "TestCalls")) {
      node.refusal =
          () ->
              Reply.newBuilder()
                  .setBody(Cash.newBuilder().setCashCents(500).build().toByteString())
                  .build();
      String done = topUp(gateway).body();
      node.refusal =
          () ->
              Reply.newBuilder()
                  .setCode(ResultCode.RULE_FAILED)
                  .setReason("ALREADY_FUNDED")
                  .build();
      HttpResponse<String> rejected = topUp(gateway);

      assertThat(node.requests.get(0).getCommand())
          .isEqualTo(
              Commands.call(
                  "ann",
                  TopUpRequest.newBuilder().setTargetCents(500).build(),
                  Cash.getDescriptor()));
      assertThat(done).contains("\"reply\":{\"cashCents\":\"500\"}");
      assertThat(rejected.statusCode()).isEqualTo(409);
      assertThat(rejected.body()).contains("\"detail\":\"ALREADY_FUNDED\"");
      for (String user : List.of("true", "[\"ann\"]", "\"\\ud800\"")) {
        HttpRequest query =
            to(gateway, "/api/v1/methods/ReadCash")
                .POST(HttpRequest.BodyPublishers.ofString("{\"user\":" + user + "}"))
                .build();
        assertThat(checked(gateway, query).body()).contains("user must be of type string");
      }
      OpenApiInteractionValidator api = describedBy(gateway);
      assertThat(faults(api, REQUEST, 200, done)).isEmpty();
      assertThat(faults(api, REQUEST, 409, rejected.body())).isEmpty();
      assertThat(faults(api, REQUEST.replace("500", "5.00"), 200, done)).isNotEmpty();
      assertThat(faults(api, REQUEST, 200, done.replace("500", "much"))).isNotEmpty();
    }
  }

  @Test
  void recursionMapsEnumsAndBytesAreDescribed() throws Exception {
    Tree leaf =
        Tree.newBuilder()
            .putCounts("a", -1)
            .setPermission(Permission.OWNER)
            .setDigest(ByteString.fromHex("ff"))
            .build();
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog());
        ConsoleServer gateway = gatewayOf(node, "WithAMap")) {
      node.refusal =
          () ->
              Reply.newBuilder()
                  .setBody(leaf.toBuilder().addChildren(leaf).build().toByteString())
                  .build();
      String done = topUp(gateway).body();

      OpenApiInteractionValidator api = describedBy(gateway);
      assertThat(faults(api, REQUEST, 200, done)).isEmpty();
      assertThat(faults(api, REQUEST, 200, done.replace("OWNER", "KING"))).isNotEmpty();
      assertThat(faults(api, REQUEST, 200, done.replace("4294967295", "true"))).isNotEmpty();
    }
  }

  @Test
  void tradingTakesNeitherAWaitNorALargeBody() throws Exception {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog());
        ConsoleServer gateway = gatewayOf(node, "TestCalls")) {
      HttpRequest.Builder query = to(gateway, "/api/v1/methods/ReadCash?wait=1");

      query.POST(HttpRequest.BodyPublishers.ofString("{}"));
      assertThat(checked(gateway, query.build()).body()).contains("wait is unknown");
      query.POST(HttpRequest.BodyPublishers.ofString("{}" + " ".repeat(16_384)));
      assertThat(checked(gateway, query.build()).statusCode()).isEqualTo(413);
    }
  }

  @Test
  void aRateLimitIs429AlsoForACustomStateMachine() throws Exception {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog());
        ConsoleServer trading = gatewayOf(node, "TestCalls");
        ConsoleServer custom = gatewayOf(node, "custom", "TestCalls")) {
      node.refusal =
          () ->
              Reply.newBuilder().setCode(ResultCode.OVERLOADED).setMessage(Throttling.TIER).build();

      assertThat(topUp(trading).statusCode()).isEqualTo(429);
      assertThat(topUp(custom).statusCode()).isEqualTo(429);
    }
  }
}
