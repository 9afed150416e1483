package io.rialto.chaos.run;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.chaos.history.RecordingClient;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.Model;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * What a machine's own model thinks of. Answers to queries come on other threads, so the model is
 * shown all replies on the workload's, just before it is asked for a request.
 */
final class ModelWishes implements Wishes {
  private record Heard(
      Contract.Method method, Message request, ResultCode code, String reason, ByteString body) {}

  private final Model model;
  private final Contract contract;
  private final Random random;

  /** Bounded by the calls that can be in flight or wait to be sent. */
  private final Queue<Heard> unseen = new ConcurrentLinkedQueue<>();

  /** Takes a model that is not the checker's. */
  ModelWishes(Model model, Contract contract, Random random) {
    this.model = model;
    this.contract = contract;
    this.random = random;
  }

  @Override
  public Command nextCommand() {
    showReplies();
    return Commands.call(
        "user-" + random.nextInt(RunLimits.USERS),
        ask("nextCommand", () -> model.nextCommand(random)));
  }

  @Override
  public void heard(Command command, Reply reply) {
    if (isByRule(reply.getCode())) {
      MachineCall call = command.getCall();
      Contract.Method method = contract.command(call.getType());
      Message request = method.parseRequest(call.getBody());
      unseen.add(new Heard(method, request, reply.getCode(), reply.getReason(), reply.getBody()));
    }
  }

  @Override
  public CompletableFuture<Integer> read(
      RecordingClient client, String user, Consistency consistency) {
    return read((query, wait) -> client.query(query, consistency, wait));
  }

  /** The same through a function that sends a query with its wait. */
  CompletableFuture<Integer> read(
      BiFunction<Message, Duration, CompletableFuture<QueryReply>> sender) {
    showReplies();
    Message query = ask("nextQuery", () -> model.nextQuery(random));
    long wanted = ask("nextWaitMillis", () -> model.nextWaitMillis(query, random));
    long waitMillis = Math.max(0, Math.min(wanted, RunLimits.QUERY_WAIT_MAX.toMillis()));
    return sender
        .apply(query, Duration.ofMillis(waitMillis))
        .thenApply(
            reply -> {
              heard(query, reply);
              return reply.getCodeValue();
            });
  }

  private void heard(Message query, QueryReply reply) {
    if (isByRule(reply.getCode())) {
      Contract.Method method = contract.query(query.getDescriptorForType().getFullName());
      unseen.add(new Heard(method, query, reply.getCode(), reply.getReason(), reply.getBody()));
    }
  }

  private static boolean isByRule(ResultCode code) {
    return code == ResultCode.OK || code == ResultCode.RULE_FAILED;
  }

  private void showReplies() {
    while (!unseen.isEmpty()) {
      Heard heard = unseen.remove();
      if (heard.code() == ResultCode.OK) {
        Message reply = heard.method().parseReply(heard.body());
        tell("observeReply", () -> model.observeReply(heard.request(), reply));
      } else {
        tell("observeRejection", () -> model.observeRejection(heard.request(), heard.reason()));
      }
    }
  }

  private static void tell(String method, Runnable call) {
    ask(
        method,
        () -> {
          call.run();
          return true;
        });
  }

  private static <T> T ask(String method, Supplier<T> call) {
    try {
      return Objects.requireNonNull(call.get(), "it returned null");
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
      throw new GeneratorException(method, thrown);
    }
  }
}
