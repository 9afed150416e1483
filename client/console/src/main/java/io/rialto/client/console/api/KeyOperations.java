package io.rialto.client.console.api;

import io.rialto.client.cli.KeyJson;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.proto.access.KeyReply;
import io.rialto.proto.access.ListKeysReply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;

/** The routes under {@code /keys}. Nodes check names, scopes and rights. */
record KeyOperations(GatewayClient cluster, Executor threads) {

  CompletableFuture<JsonAnswer> create(ApiRequest request) {
    request.parameters();
    JsonBody body = JsonBody.parse(request.body().toByteArray()).only(List.of("name", "scope"));
    String name = body.text("name");
    String scope = body.text("scope");
    return change(request, access -> access.createKey(name, scope));
  }

  CompletableFuture<JsonAnswer> list(ApiRequest request) {
    String user = owner(request);
    return call(request, access -> answer(access.listKeys(user)));
  }

  CompletableFuture<JsonAnswer> revoke(ApiRequest request) {
    String user = owner(request);
    String path = Request.getPathInContext(request.http());
    String name = path.substring(path.lastIndexOf('/') + 1);
    return change(request, access -> access.revokeKey(name, user));
  }

  /** Empty for the caller. */
  private static String owner(ApiRequest request) {
    Map<String, String> parameters = request.parameters("user");
    return parameters.isEmpty() ? "" : ApiRequest.user(parameters);
  }

  private CompletableFuture<JsonAnswer> change(
      ApiRequest request, Function<AccessClient, KeyReply> blocking) {
    Optional<String> id = request.requestIdIfKeyed();
    Optional<String> late = request.lateness();
    if (late.isPresent()) {
      return CompletableFuture.completedFuture(
          JsonAnswer.of(ResultCode.UNAVAILABLE_VALUE, late.get()));
    }
    return call(
        request,
        access ->
            request.namingKey(
                answer(blocking.apply(id.map(access::withRequestId).orElse(access)))));
  }

  private CompletableFuture<JsonAnswer> call(
      ApiRequest request, Function<AccessClient, JsonAnswer> blocking) {
    String token = request.token();
    return CompletableFuture.supplyAsync(
        () -> blocking.apply(request.via(cluster).access(token)), threads);
  }

  private static JsonAnswer answer(KeyReply reply) {
    JsonAnswer answer = JsonAnswer.of(KeyJson.of(reply)).retryAfter(reply.getRetryAfterMillis());
    return reply.getReason().equals("UNKNOWN_KEY")
        ? new JsonAnswer(HttpStatus.NOT_FOUND_404, answer.body(), 0)
        : answer;
  }

  private static JsonAnswer answer(ListKeysReply reply) {
    return JsonAnswer.of(KeyJson.of(reply)).retryAfter(reply.getRetryAfterMillis());
  }
}
