package io.rialto.client.console.api;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.rialto.client.cli.MachineJson;
import io.rialto.client.cli.MachineVerbs;
import io.rialto.client.cli.ReplyJson;
import io.rialto.client.cli.SummaryJson;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ReplyMemory;
import io.rialto.client.console.ops.SummaryCommands;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.console.web.PageCalls;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Request;

/**
 * Commands and reads of the state machine.
 *
 * @param reading the client for reads
 * @param machine the typed calls of trading or of a custom state machine
 */
record CommandOperations(
    GatewayClient cluster,
    GatewayClient reading,
    Contract machine,
    MachineJson json,
    SummaryCommands summaries) {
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

  private CompletableFuture<CommandResult> send(ApiRequest request, Command command) {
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

  /** A typed command or query, in Protocol Buffers' JSON. */
  CompletableFuture<JsonAnswer> call(ApiRequest request, QueryWaits waits) {
    Contract.Method method = method(methodName(request.http()));
    Message message = parse(method, request.body().toByteArray());
    if (method.isQuery()) {
      return query(request, method, message, waits);
    }
    Command command = Commands.call(ApiRequest.user(request.parameters("user")), message);
    return send(request, command).thenApply(result -> answer(method, result.reply()));
  }

  private CompletableFuture<JsonAnswer> query(
      ApiRequest request, Contract.Method method, Message query, QueryWaits waits) {
    Map<String, String> given =
        isTrading() ? request.parameters("consistency") : request.parameters("consistency", "wait");
    Consistency consistency = ApiRequest.consistency(given);
    if (!given.containsKey("wait")) {
      return read(
          method,
          query,
          () -> request.via(reading).query(request.token(), query, consistency),
          request::isAbandoned,
          reply -> answer(method, reply));
    }
    Duration wait = QueryWaits.parse(given.get("wait"));
    return read(
        method,
        query,
        () -> waits.query(request.http(), query, consistency, wait),
        request::isAbandoned,
        reply -> {
          JsonAnswer answer = answer(method, reply);
          if (answer.kind() == CommandResult.Kind.DONE) {
            answer.body().put("timedOut", reply.getTimedOut());
          }
          return answer;
        });
  }

  /** A large request counts too: in binary it can be four times as large as its JSON. */
  private CompletableFuture<JsonAnswer> read(
      Contract.Method method,
      Message query,
      Supplier<CompletableFuture<QueryReply>> call,
      BooleanSupplier isAbandoned,
      Function<QueryReply, JsonAnswer> answer) {
    int size = query.getSerializedSize();
    int bytes = size <= ConsoleLimits.SMALL_REPLY_BYTES ? 0 : size;
    if (bytes > 0 && !ReplyMemory.OF_PROCESS.tryAcquire(bytes)) {
      return CompletableFuture.completedFuture(LargeReplies.refusal());
    }
    return LargeReplies.answer(
        call.get().whenComplete((reply, failure) -> ReplyMemory.OF_PROCESS.release(bytes)),
        reply ->
            new ParsedSize(json.types()).of(method.reply().getDescriptorForType(), reply.getBody()),
        isAbandoned,
        answer);
  }

  static String methodName(Request request) {
    String path = Request.getPathInContext(request);
    return path.substring(path.lastIndexOf('/') + 1);
  }

  boolean isQuery(String name) {
    return machine.methods().stream()
        .anyMatch(method -> method.isQuery() && method.name().equals(name));
  }

  /**
   * A typed call of the page. Beside the request it has the method, and a command's user and
   * request id, or a query's optional consistency.
   */
  CompletableFuture<JsonAnswer> callOfPage(PageCalls.Question question) {
    Contract.Method method = method(question.text("method"));
    Message message =
        parse(method, question.body().path("request").toString().getBytes(StandardCharsets.UTF_8));
    Duration deadline = Duration.ofMillis(ConsoleLimits.CALL_MILLIS_MAX);
    if (method.isQuery()) {
      Consistency consistency =
          ApiRequest.consistency(
              Map.of("consistency", question.body().path("consistency").asString("strict")));
      return read(
          method,
          message,
          () -> reading.relay(deadline, () -> false).query(question.token(), message, consistency),
          () -> false,
          reply -> answer(method, reply));
    }
    Command command = Commands.call(question.text("user"), message);
    return cluster
        .relay(deadline, () -> false)
        .request(question.token(), question.text("requestId"), command)
        .thenApply(result -> answer(method, result.reply()));
  }

  private Contract.Method method(String name) {
    List<Contract.Method> methods = machine.methods();
    return methods.stream()
        .filter(method -> method.name().equals(name))
        .findAny()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no such method; there are "
                        + methods.stream().map(Contract.Method::name).toList()
                        + (isTrading()
                            ? ". For a custom state machine, start this gateway with --machine"
                            : "")));
  }

  private boolean isTrading() {
    return !MachineVerbs.isCustom(machine);
  }

  private Message parse(Contract.Method method, byte[] body) {
    Message.Builder message = method.request().newBuilderForType();
    // Protocol Buffers' own parser takes repeated fields and trailing text.
    if (OpenApi.isWellKnown(message.getDescriptorForType())) {
      JsonBody.parseValue(body);
    } else {
      JsonBody.parse(body).requireTypesOf(message.getDescriptorForType());
    }
    try {
      json.parser().merge(new String(body, StandardCharsets.UTF_8), message);
      return message.build();
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException(malformed.getMessage(), malformed);
    }
  }

  private JsonAnswer answer(Contract.Method method, QueryReply reply) {
    return answer(
        method,
        Reply.newBuilder()
            .setCodeValue(reply.getCodeValue())
            .setMessage(reply.getMessage())
            .setLogIndex(reply.getLogIndex())
            .setRetryAfterMillis(reply.getRetryAfterMillis())
            .setBody(reply.getBody())
            .setReason(reply.getReason())
            .build());
  }

  private JsonAnswer answer(Contract.Method method, Reply reply) {
    JsonAnswer answer =
        JsonAnswer.of(reply.getCodeValue(), reply.getMessage())
            .retryAfter(reply.getRetryAfterMillis());
    answer.body().put("logIndex", reply.getLogIndex()).put("duplicate", reply.getDuplicate());
    if (!reply.getWarning().isEmpty()) {
      answer.body().put("warning", reply.getWarning());
    }
    if (!reply.getReason().isEmpty()) {
      answer.body().put("detail", reply.getReason());
    }
    if (answer.kind() == CommandResult.Kind.DONE) {
      answer.body().putPOJO("reply", new MethodReply(json.printer(), method, reply.getBody()));
    }
    return answer;
  }
}
