package io.rialto.client.console.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.rialto.client.cli.ReplyJson;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.calls.GetRulesRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpStatus;
import tools.jackson.databind.node.ObjectNode;

/** The calls of calls.proto that one HTTP request makes, with its token and its deadline. */
record TypedCalls(GatewayClient cluster, ApiRequest request) {

  /** Reads a reply's body, and gives the fields that it adds to the answer. */
  @FunctionalInterface
  interface Fields {
    ObjectNode of(ByteString body) throws InvalidProtocolBufferException;
  }

  /**
   * Goes on with the account that the request names, or else with the caller's.
   *
   * @param named null if the request names none
   */
  CompletableFuture<JsonAnswer> withUser(
      String named, Function<String, CompletableFuture<JsonAnswer>> next) {
    if (named != null) {
      return next.apply(ApiRequest.user(Map.of("user", named)));
    }
    return withCaller(
        caller ->
            caller.getIsClosed()
                ? next.apply(caller.getUser())
                : refuse(
                    ResultCode.INVALID_ARGUMENT_VALUE,
                    "user is required while authentication is disabled"));
  }

  /** The same, but an administrator who names none gets the empty name, which is everyone's. */
  CompletableFuture<JsonAnswer> withUserOrAll(
      String named, Function<String, CompletableFuture<JsonAnswer>> next) {
    return named != null
        ? withUser(named, next)
        : withCaller(
            caller ->
                next.apply(
                    !caller.getIsClosed()
                            || caller.getRole() == Role.ADMINISTRATOR
                            || caller.getIsAdministratorsKey()
                        ? ""
                        : caller.getUser()));
  }

  /**
   * A node says who calls from its own state, which can lack a new token. So only a linearizable
   * read may refuse the caller; the node has caught up after it.
   */
  CompletableFuture<JsonAnswer> withCaller(
      Function<WhoAmIReply, CompletableFuture<JsonAnswer>> next) {
    Supplier<CompletableFuture<JsonAnswer>> lagging =
        () -> refuse(ResultCode.UNAVAILABLE_VALUE, "the node does not know this token yet");
    return identify(
        next,
        () ->
            read(GetRulesRequest.getDefaultInstance(), Consistency.STRICT)
                .thenCompose(
                    barrier ->
                        barrier.getCode() == ResultCode.OK
                            ? identify(next, lagging)
                            : refuse(barrier.getCodeValue(), barrier.getMessage())));
  }

  /** Goes on with the name under which the audit log records an administrator's command. */
  CompletableFuture<JsonAnswer> withAuditName(
      Function<String, CompletableFuture<JsonAnswer>> next) {
    return withCaller(caller -> next.apply(caller.getIsClosed() ? caller.getUser() : "admin"));
  }

  private CompletableFuture<JsonAnswer> identify(
      Function<WhoAmIReply, CompletableFuture<JsonAnswer>> next,
      Supplier<CompletableFuture<JsonAnswer>> unknown) {
    return request
        .via(cluster)
        .whoAmI(request.token())
        .thenCompose(
            caller -> {
              if (caller.getCode() != ResultCode.OK) {
                return refuse(caller.getCodeValue(), caller.getMessage());
              }
              return caller.getIsClosed() && caller.getUser().isEmpty()
                  ? unknown.get()
                  : next.apply(caller);
            });
  }

  private static CompletableFuture<JsonAnswer> refuse(int code, String message) {
    return CompletableFuture.completedFuture(JsonAnswer.of(code, message));
  }

  /** For a command that is idempotent by itself. */
  CompletableFuture<JsonAnswer> command(String user, Message call, Fields fields) {
    Command command = Commands.call(user, call);
    return request
        .via(cluster)
        .requestIdempotent(request.token(), command)
        .thenApply(result -> answer(command, result, fields));
  }

  /**
   * For any other. Without the caller's id, one of its own keeps the gateway's retries from
   * applying it twice.
   */
  CompletableFuture<JsonAnswer> commandOnce(
      String user, Optional<String> requestId, Message call, Fields fields) {
    Optional<String> late = request.lateness();
    if (late.isPresent()) {
      return refuse(ResultCode.UNAVAILABLE_VALUE, late.get());
    }
    Command command = Commands.call(user, call);
    return request
        .via(cluster)
        .request(request.token(), requestId.orElseGet(() -> UUID.randomUUID().toString()), command)
        .thenApply(result -> answer(command, result, fields))
        .thenApply(request::namingKey);
  }

  CompletableFuture<JsonAnswer> query(Message query, Consistency consistency, Fields fields) {
    return LargeReplies.answer(request, read(query, consistency), reply -> answer(reply, fields));
  }

  CompletableFuture<QueryReply> read(Message query, Consistency consistency) {
    return request.via(cluster).query(request.token(), query, consistency);
  }

  private static JsonAnswer answer(Command command, CommandResult result, Fields fields) {
    ObjectNode outcome =
        ReplyJson.of(command, "", result)
            .retain(
                "kind",
                "code",
                "name",
                "message",
                "detail",
                "warning",
                "logIndex",
                "duplicate",
                "needed",
                "available");
    return complete(JsonAnswer.of(outcome), result.reply().getBody(), fields)
        .retryAfter(result.reply().getRetryAfterMillis());
  }

  static JsonAnswer answer(QueryReply reply, Fields fields) {
    JsonAnswer answer = JsonAnswer.of(reply.getCodeValue(), reply.getMessage());
    if (!reply.getReason().isEmpty()) {
      answer.body().put("detail", reply.getReason());
    }
    return complete(answer, reply.getBody(), fields).retryAfter(reply.getRetryAfterMillis());
  }

  private static JsonAnswer complete(JsonAnswer answer, ByteString body, Fields fields) {
    if (answer.kind() == CommandResult.Kind.DONE || !body.isEmpty()) {
      try {
        answer.body().setAll(fields.of(body));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("a node sent a malformed reply", e);
      }
    }
    int status =
        switch (answer.body().path("detail").asString()) {
          case "NO_SUCH_ORDER", "NO_QUOTE", "NOT_HALTED", "NO_SUCH_CLOSING" ->
              HttpStatus.NOT_FOUND_404;
          case "EVENTS_HIDDEN", "EVENTS_LOST", "EVENTS_UNDONE", "RANKING_EXPIRED" ->
              HttpStatus.GONE_410;
          default -> answer.status();
        };
    return new JsonAnswer(status, answer.body(), answer.retryAfterSeconds());
  }
}
