package io.rialto.node.simulation;

import static io.rialto.node.simulation.Examiner.check;

import com.google.protobuf.Message;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The calls of one login on a healthy cluster. It checks of each that it ends in time, as done or
 * as RETRY with the true cause, and within its number of attempts.
 */
final class WaitingProgram {

  /** How commands are sent. */
  enum Route {
    SESSION,
    REQUEST_IDS,
    GATEWAY
  }

  /**
   * What the design guarantees to a call.
   *
   * @param withinMillis it ends within this time
   * @param mayRetry whether it may end as RETRY; otherwise it must be done
   */
  record Terms(long withinMillis, boolean mayRetry, int attemptsMax) {

    static Terms doneAtFirstAttempt(long withinMillis) {
      return new Terms(withinMillis, false, 1);
    }
  }

  /**
   * A login, and how it reaches the cluster.
   *
   * @param gateway used instead of the process's own client on {@link Route#GATEWAY}
   */
  record Connection(Route route, ClientProcess process, GatewayClient gateway, String token) {}

  private static final long LONG_ATTEMPT_MILLIS = 5_000;

  private final World world;
  private final Wait wait;
  private final Connection connection;
  private final long client;
  private long calls;
  private int unfinished;

  /**
   * @param client for its transaction numbers, and the first letter of its symbols: 1 to 26
   */
  WaitingProgram(World world, Wait wait, Connection connection, long client) {
    this.world = world;
    this.wait = wait;
    this.connection = connection;
    this.client = client;
  }

  boolean isFinished() {
    return unfinished == 0;
  }

  Command deposit(String user) {
    return command(
        user,
        MakeTransferRequest.newBuilder()
            .setClientId(clientId())
            .setType("deposit")
            .setAmountCents(1_000_000)
            .build());
  }

  /** A market order for a symbol that nobody has asked for. */
  Command order(String user) {
    return command(user, purchase().setType("market").build());
  }

  /** A limit order that never fills. */
  Command restingOrder(String user) {
    return command(user, purchase().setType("limit").setPriceCents(1).build());
  }

  Command cancel(String user, String orderId) {
    return command(user, CancelOrderRequest.newBuilder().setId(orderId).build());
  }

  private PlaceOrderRequest.Builder purchase() {
    char[] symbol = {letter(client - 1), letter(calls / 26), letter(calls)};
    return PlaceOrderRequest.newBuilder()
        .setClientId(clientId())
        .setSymbol(new String(symbol))
        .setSide("buy")
        .setShares(1);
  }

  private static char letter(long place) {
    return (char) ('A' + place % 26);
  }

  private String clientId() {
    return "c" + Numbers.of(client, calls + 1);
  }

  private Command command(String user, Message request) {
    return Commands.call(user, request).toBuilder().setNumber(Numbers.of(client, ++calls)).build();
  }

  /** Sends it after a while. Commands must be sent in the order in which they were made. */
  void send(long afterMillis, Command command, Terms terms, Consumer<Reply> whenDone) {
    unfinished++;
    world.time().after(afterMillis * VirtualTime.MILLIS, () -> send(command, terms, whenDone));
  }

  private void send(Command command, Terms terms, Consumer<Reply> whenDone) {
    long startMicros = world.time().nowMicros();
    connection
        .process()
        .when(
            start(command),
            result -> {
              ended(command.getNumber(), terms, millisSince(startMicros), result);
              if (result.kind() == CommandResult.Kind.DONE) {
                whenDone.accept(result.reply());
              }
            });
  }

  private CompletableFuture<CommandResult> start(Command command) {
    return switch (connection.route()) {
      case SESSION -> connection.process().sdk().submit(command);
      case REQUEST_IDS -> connection.process().sdk().request("r" + command.getNumber(), command);
      case GATEWAY -> connection.gateway().requestIdempotent(connection.token(), command);
    };
  }

  private void ended(long number, Terms terms, long millis, CommandResult result) {
    unfinished--;
    int attempts = world.examiner().attempts(number);
    Reply reply = result.reply();
    String end = "number " + number + " ends as " + result.kind() + " " + reply.getCode();
    end += " after " + millis + " ms and " + attempts + " attempts";
    world.event(connection.process().name(), end);
    if (result.kind() == CommandResult.Kind.DONE) {
      done(number, millis, attempts, reply);
    } else {
      check(
          result.kind() == CommandResult.Kind.RETRY && terms.mayRetry(),
          "%s, though nothing has failed: %s",
          end,
          reply.getMessage());
      Happening cause = wait.causeOf(reply);
      check(cause != null, "%s, which hides the cause %s: %s", end, wait, reply.getMessage());
      world.met(cause);
      world.examiner().promisedNothing(number);
    }
    check(attempts <= terms.attemptsMax(), "%s, but %d suffice", end, terms.attemptsMax());
    check(millis <= terms.withinMillis(), "%s, but %d ms suffice", end, terms.withinMillis());
  }

  private void done(long number, long millis, int attempts, Reply reply) {
    world.examiner().answered(number, reply);
    if (attempts > 1) {
      world.met(Happening.DONE_AFTER_REFUSAL);
    } else if (millis > LONG_ATTEMPT_MILLIS) {
      world.met(Happening.LONG_ATTEMPT_DONE);
    }
  }

  /** A linearizable read, which must be answered in the time. */
  void read(String user, long withinMillis) {
    unfinished++;
    long startMicros = world.time().nowMicros();
    long floor = world.examiner().acknowledgedIndex();
    CompletableFuture<SummaryReply> read =
        connection.route() == Route.GATEWAY
            ? connection.gateway().summary(connection.token(), user, Consistency.STRICT)
            : connection.process().sdk().summary(user, Consistency.STRICT);
    connection
        .process()
        .when(
            read,
            reply -> {
              unfinished--;
              long millis = millisSince(startMicros);
              String end = "a read ends as " + reply.getCode() + " after " + millis + " ms";
              world.event(connection.process().name(), end);
              check(
                  reply.getCode() == ResultCode.OK && millis <= withinMillis,
                  "%s, though a node answers in %d ms",
                  end,
                  withinMillis);
              world.examiner().strictlyRead(user, floor, reply.getLogIndex());
            });
  }

  private long millisSince(long micros) {
    return (world.time().nowMicros() - micros) / VirtualTime.MILLIS;
  }
}
