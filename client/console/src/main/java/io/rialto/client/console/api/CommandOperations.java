package io.rialto.client.console.api;

import io.rialto.client.cli.ReplyJson;
import io.rialto.client.cli.SummaryJson;
import io.rialto.client.console.ops.SummaryCommands;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The course commands and the summary.
 *
 * @param reading the client for reads
 */
record CommandOperations(GatewayClient cluster, GatewayClient reading, SummaryCommands summaries) {
  CompletableFuture<JsonAnswer> trade(ApiRequest request) {
    request.parameters();
    Command command = JsonBody.parse(request.body().toByteArray()).command();
    String key = request.idempotencyKey();
    return summaries.send(
        command,
        () -> send(request, command),
        result -> {
          Reply reply = result.reply();
          JsonAnswer answer =
              JsonAnswer.of(ReplyJson.of(command, key, result))
                  .retryAfter(reply.getRetryAfterMillis());
          return reply.getDuplicate() && reply.hasSummary()
              ? withCurrentSummary(answer, request, command.getUser())
              : CompletableFuture.completedFuture(answer);
        });
  }

  /**
   * A node repeats DISPLAY_SUMMARY with the account as it is now, but names only the first index.
   */
  private CompletableFuture<JsonAnswer> withCurrentSummary(
      JsonAnswer repeated, ApiRequest request, String user) {
    return request
        .via(cluster)
        .summary(request.token(), user, Consistency.STRICT)
        .thenApply(CommandOperations::answer)
        .thenApply(
            read -> {
              if (read.kind() != CommandResult.Kind.DONE) {
                return read;
              }
              repeated.body().set("summary", read.body().get("summary"));
              return repeated;
            });
  }

  /** Nodes know only the key's hash. */
  private static CommandResult namingKey(CommandResult result, String requestId, String key) {
    if (result.reply().getCode() != ResultCode.SEQUENCE_REUSED) {
      return result;
    }
    String message =
        result.reply().getMessage().replace("request id " + requestId, "Idempotency-Key " + key);
    return new CommandResult(
        result.kind(),
        result.reply().toBuilder().setMessage(message).build(),
        0,
        0,
        result.attempts());
  }

  CompletableFuture<CommandResult> send(ApiRequest request, Command command) {
    String requestId = request.requestId(command.getUser());
    Optional<String> lateness = request.lateness();
    if (lateness.isEmpty()) {
      String key = request.idempotencyKey();
      return request
          .via(cluster)
          .request(request.token(), requestId, command)
          .thenApply(result -> namingKey(result, requestId, key));
    }
    Reply late =
        Reply.newBuilder().setCode(ResultCode.UNAVAILABLE).setMessage(lateness.get()).build();
    return CompletableFuture.completedFuture(
        new CommandResult(CommandResult.Kind.RETRY, late, 0, 0, 0));
  }

  CompletableFuture<JsonAnswer> summary(ApiRequest request) {
    Map<String, String> parameters = request.parameters("user", "consistency");
    return LargeReplies.answer(
        request,
        request
            .via(reading)
            .summary(
                request.token(), ApiRequest.user(parameters), ApiRequest.consistency(parameters)),
        CommandOperations::answer);
  }

  private static JsonAnswer answer(SummaryReply reply) {
    JsonAnswer answer =
        JsonAnswer.of(reply.getCodeValue(), reply.getMessage())
            .retryAfter(reply.getRetryAfterMillis());
    if (reply.hasSummary()) {
      answer
          .body()
          .put("cursor", reply.getEventCursor().isEmpty() ? null : reply.getEventCursor())
          .set(
              "summary",
              SummaryJson.of(reply.getSummary(), reply.getLogIndex(), reply.getLogTimeMillis()));
    }
    return answer;
  }
}
