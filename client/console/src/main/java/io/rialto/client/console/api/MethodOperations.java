package io.rialto.client.console.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.rialto.client.console.api.ServedSchemas.Served;
import io.rialto.client.console.api.ServedSchemas.State;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ReplyMemory;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.console.web.PageCalls;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.client.sdk.TypedQuery;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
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
 * The typed calls of trading or of a custom state machine, in Protocol Buffers' JSON. A call that
 * does not fit the schema is tried once more if the nodes turn out to have a new jar.
 *
 * @param reading the client for reads
 */
record MethodOperations(
    CommandOperations commands,
    GatewayClient cluster,
    GatewayClient reading,
    ServedSchemas schemas) {

  /** A request, encoded by one schema. */
  private record Call(Served schema, Contract.Method method, Message message) {
    static Call of(Served schema, String name, byte[] json) {
      Contract.Method method = MethodOperations.method(schema, name);
      return new Call(schema, method, parse(schema, method, json));
    }

    /** The same JSON as a command of an earlier schema; empty if it is none there. */
    static Optional<Call> formerCommand(Optional<Served> earlier, String name, byte[] json) {
      try {
        return earlier.map(schema -> of(schema, name, json)).filter(call -> !call.method.isQuery());
      } catch (IllegalArgumentException unfit) {
        return Optional.empty();
      }
    }

    Descriptor replyType() {
      return method.reply().getDescriptorForType();
    }

    TypedQuery typed() {
      return TypedQuery.of(message, replyType());
    }

    Command command(String user) {
      return Commands.call(user, message, replyType());
    }
  }

  /** What a route does with an encoded call. */
  private record Sender(
      Function<Call, CompletableFuture<JsonAnswer>> query,
      Function<Call, CompletableFuture<CommandResult>> command) {}

  CompletableFuture<JsonAnswer> call(ApiRequest request, QueryWaits waits) {
    return call(
        methodName(request.http()),
        request.body().toByteArray(),
        new Sender(
            query -> query(request, query, waits),
            call ->
                commands.send(request, call.command(ApiRequest.user(request.parameters("user"))))));
  }

  /**
   * A typed call of the page. Beside the request it has the method, and a command's user and
   * request id, or a query's optional consistency.
   */
  CompletableFuture<JsonAnswer> callOfPage(PageCalls.Question question) {
    Duration deadline = Duration.ofMillis(ConsoleLimits.CALL_MILLIS_MAX);
    return call(
        question.text("method"),
        question.body().path("request").toString().getBytes(StandardCharsets.UTF_8),
        new Sender(
            query -> queryOfPage(question, query, deadline),
            call ->
                cluster
                    .relay(deadline, () -> false)
                    .request(
                        question.token(),
                        question.text("requestId"),
                        call.command(question.text("user")))));
  }

  private CompletableFuture<JsonAnswer> queryOfPage(
      PageCalls.Question question, Call query, Duration deadline) {
    Consistency consistency =
        ApiRequest.consistency(
            Map.of("consistency", question.body().path("consistency").asString("strict")));
    return read(
        query,
        () ->
            reading
                .relay(deadline, () -> false)
                .query(question.token(), query.typed(), consistency),
        () -> false,
        reply -> answer(query, reply));
  }

  private CompletableFuture<JsonAnswer> call(String name, byte[] json, Sender sender) {
    State first = schemas.state();
    Supplier<CompletableFuture<JsonAnswer>> afresh =
        () -> schemas.refresh().thenCompose(now -> attempt(now, name, json, sender));
    if (first.doubt().isPresent()) {
      return afresh.get();
    }
    Call call;
    try {
      call = Call.of(first.current(), name, json);
    } catch (IllegalArgumentException unfit) {
      if (first.isFixed()) {
        throw unfit;
      }
      return afresh.get();
    }
    return send(first, call, json, sender)
        .thenCompose(
            answer ->
                isStale(answer)
                    ? afresh.get().thenApply(MethodOperations::unlessStillStale)
                    : CompletableFuture.completedFuture(answer));
  }

  private static boolean isStale(JsonAnswer answer) {
    return answer.body().path("code").asInt() == ResultCode.INVALID_ARGUMENT_VALUE
        && answer.body().path("detail").asString("").equals(SchemaFingerprint.REASON);
  }

  /** The caller has sent JSON, so it is not their fault if this gateway lacks the new schema. */
  private static JsonAnswer unlessStillStale(JsonAnswer answer) {
    return isStale(answer)
        ? JsonAnswer.of(ResultCode.UNAVAILABLE_VALUE, "the gateway has not got the new schema yet")
        : answer;
  }

  private CompletableFuture<JsonAnswer> attempt(
      State state, String name, byte[] json, Sender sender) {
    if (state.doubt().isPresent()) {
      return CompletableFuture.completedFuture(
          JsonAnswer.of(ResultCode.UNAVAILABLE_VALUE, state.doubt().get()));
    }
    try {
      return send(state, Call.of(state.current(), name, json), json, sender);
    } catch (IllegalArgumentException unfit) {
      if (state.mayLack(name)) {
        return CompletableFuture.completedFuture(
            JsonAnswer.of(ResultCode.UNAVAILABLE_VALUE, ServedSchemas.UNHEARD));
      }
      JsonAnswer rejection = JsonAnswer.of(ResultCode.INVALID_ARGUMENT_VALUE, unfit.getMessage());
      return repeat(Call.formerCommand(state.previous(), name, json), sender, rejection);
    }
  }

  private static CompletableFuture<JsonAnswer> send(
      State state, Call call, byte[] json, Sender sender) {
    if (call.method().isQuery()) {
      return sender.query().apply(call);
    }
    Supplier<Optional<Call>> former =
        () -> Call.formerCommand(state.previous(), call.method().name(), json);
    return sender
        .command()
        .apply(call)
        .thenCompose(
            result -> {
              Reply reply = result.reply();
              if (reply.getCode() == ResultCode.SEQUENCE_REUSED) {
                return repeat(former.get(), sender, answer(call, reply));
              }
              // A stored reply is in the encoding of the jar that gave it.
              boolean isOfFormerJar =
                  reply.getDuplicate() && reply.getLogIndex() < call.schema().jar().firstLogIndex();
              return CompletableFuture.completedFuture(
                  answer(isOfFormerJar ? former.get().orElse(call) : call, reply));
            });
  }

  /**
   * The request may be the retry of a command that the previous jar has applied. Nodes find its
   * reply only by the same bytes, and execute those only if they mean the same to the new jar.
   */
  private static CompletableFuture<JsonAnswer> repeat(
      Optional<Call> former, Sender sender, JsonAnswer rejection) {
    try {
      return former
          .map(
              call ->
                  sender
                      .command()
                      .apply(call)
                      .thenApply(
                          result ->
                              result.reply().getCode() == ResultCode.INVALID_ARGUMENT
                                  ? rejection
                                  : answer(call, result.reply())))
          .orElseGet(() -> CompletableFuture.completedFuture(rejection));
    } catch (IllegalArgumentException malformedParameters) {
      return CompletableFuture.completedFuture(rejection);
    }
  }

  boolean isQuery(String name) {
    return schemas.state().current().contract().methods().stream()
        .anyMatch(method -> method.isQuery() && method.name().equals(name));
  }

  private CompletableFuture<JsonAnswer> query(ApiRequest request, Call query, QueryWaits waits) {
    Map<String, String> given =
        query.schema().isTrading()
            ? request.parameters("consistency")
            : request.parameters("consistency", "wait");
    Consistency consistency = ApiRequest.consistency(given);
    if (!given.containsKey("wait")) {
      return read(
          query,
          () -> request.via(reading).query(request.token(), query.typed(), consistency),
          request::isAbandoned,
          reply -> answer(query, reply));
    }
    Duration wait = QueryWaits.parse(given.get("wait"));
    return read(
        query,
        () -> waits.query(request.http(), query.typed(), consistency, wait),
        request::isAbandoned,
        reply -> {
          JsonAnswer answer = answer(query, reply);
          if (answer.kind() == CommandResult.Kind.DONE) {
            answer.body().put("timedOut", reply.getTimedOut());
          }
          return answer;
        });
  }

  /** A large request counts too: in binary it can be four times as large as its JSON. */
  private CompletableFuture<JsonAnswer> read(
      Call query,
      Supplier<CompletableFuture<QueryReply>> call,
      BooleanSupplier isAbandoned,
      Function<QueryReply, JsonAnswer> answer) {
    int size = query.message().getSerializedSize();
    int bytes = size <= ConsoleLimits.SMALL_REPLY_BYTES ? 0 : size;
    if (bytes > 0 && !ReplyMemory.OF_PROCESS.tryAcquire(bytes)) {
      return CompletableFuture.completedFuture(LargeReplies.refusal());
    }
    return LargeReplies.answer(
        call.get().whenComplete((reply, failure) -> ReplyMemory.OF_PROCESS.release(bytes)),
        reply ->
            new ParsedSize(query.schema().json().types()).of(query.replyType(), reply.getBody()),
        isAbandoned,
        answer);
  }

  static String methodName(Request request) {
    String path = Request.getPathInContext(request);
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static Contract.Method method(Served schema, String name) {
    List<Contract.Method> methods = schema.contract().methods();
    return methods.stream()
        .filter(method -> method.name().equals(name))
        .findAny()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no such method; there are "
                        + methods.stream().map(Contract.Method::name).toList()));
  }

  private static Message parse(Served schema, Contract.Method method, byte[] body) {
    Message.Builder message = method.request().newBuilderForType();
    // Protocol Buffers' own parser takes repeated fields and trailing text.
    if (OpenApi.isWellKnown(message.getDescriptorForType())) {
      JsonBody.parseValue(body);
    } else {
      JsonBody.parse(body).requireTypesOf(message.getDescriptorForType());
    }
    try {
      schema.json().parser().merge(new String(body, StandardCharsets.UTF_8), message);
      return message.build();
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException(malformed.getMessage(), malformed);
    }
  }

  private static JsonAnswer answer(Call call, QueryReply reply) {
    return answer(
        call,
        Reply.newBuilder()
            .setCodeValue(reply.getCodeValue())
            .setMessage(reply.getMessage())
            .setLogIndex(reply.getLogIndex())
            .setRetryAfterMillis(reply.getRetryAfterMillis())
            .setBody(reply.getBody())
            .setReason(reply.getReason())
            .build());
  }

  private static JsonAnswer answer(Call call, Reply reply) {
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
      answer
          .body()
          .putPOJO(
              "reply",
              new MethodReply(call.schema().json().printer(), call.method(), reply.getBody()));
    }
    return answer;
  }
}
