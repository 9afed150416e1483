package io.rialto.node.simulation;

import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.Messages;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.trading.Command;
import java.time.Duration;
import java.util.List;

/**
 * Sends one command after the other without a session, each with a request id and a client of its
 * own. It settles an unknown outcome by asking again with the same id.
 */
final class RequestingProgram {
  /** Request ids are kept a little longer than this; a careful caller repeats none later. */
  private static final long LEAP_TOO_FAR_MILLIS = 500_000;

  private static final List<Duration> DEADLINES =
      List.of(Duration.ofSeconds(3), Duration.ofSeconds(20));

  /**
   * @param leapMillis how far the clocks had leapt when it was first sent
   */
  private record Request(ClientProcess process, String id, Command command, long leapMillis) {}

  private final World world;
  private final ClientNetwork network;
  private final List<String> users;
  private final CommandMix mix;
  private final long client;
  private final long untilMicros;
  private long calls;
  private boolean calling;

  /** The order of the latest call, which the next one cancels; else null. */
  private Order placed;

  RequestingProgram(
      World world,
      ClientNetwork network,
      List<String> users,
      CommandMix mix,
      long client,
      long untilMicros) {
    this.world = world;
    this.network = network;
    this.users = users;
    this.mix = mix;
    this.client = client;
    this.untilMicros = untilMicros;
  }

  boolean isFinished() {
    return !calling && world.time().nowMicros() >= untilMicros;
  }

  void callSoon() {
    world
        .time()
        .after(
            world.chance().between(300, 3_000) * VirtualTime.MILLIS,
            () -> {
              if (world.time().nowMicros() < untilMicros) {
                call();
              }
            });
  }

  private void call() {
    calling = true;
    Duration deadline = world.chance().of(DEADLINES);
    ClientProcess process =
        new ClientProcess(
            world, network, "caller", network.optionsOfOneCall("caller", deadline), true);
    long number = Numbers.of(client, ++calls);
    Command command =
        placed == null
            ? mix.next(world.chance().of(users), number)
            : Commands.call(
                    placed.getUser(), CancelOrderRequest.newBuilder().setId(placed.getId()).build())
                .toBuilder()
                .setNumber(number)
                .build();
    placed = null;
    send(new Request(process, idOf(number), command, world.weather().leapMillis()), true);
  }

  private void send(Request request, boolean first) {
    ClientProcess process = request.process();
    process.when(
        process.sdk().request(request.id(), request.command()),
        result -> ended(request, first, result));
  }

  /** Every other one is dated. */
  private String idOf(long number) {
    return calls % 2 == 0
        ? "rialto-t%013d-%032x".formatted(world.trueMillis(), number)
        : "request" + number;
  }

  private static boolean isUnknownForLackOfALogin(CommandResult result) {
    return result.kind() == CommandResult.Kind.UNKNOWN
        && result.reply().getMessage().contains("NOT_LOGGED_IN");
  }

  private void ended(Request request, boolean first, CommandResult result) {
    long number = request.command().getNumber();
    boolean remembered = world.weather().leapMillis() - request.leapMillis() <= LEAP_TOO_FAR_MILLIS;
    boolean settled =
        result.kind() == CommandResult.Kind.DONE || result.kind() == CommandResult.Kind.REJECTED;
    boolean refused = world.isLoginRefusal(result);
    if (first && (refused || result.kind() == CommandResult.Kind.RETRY)) {
      world.examiner().promisedNothing(number);
    } else if (refused || (!first && isUnknownForLackOfALogin(result))) {
      // It says nothing of the first attempt, and a caller without a login would ask for ever.
      world.event("caller", "gives number " + number + " up");
    } else if (remembered && settled) {
      world.examiner().answered(number, result.reply());
      if (result.kind() == CommandResult.Kind.DONE
          && request.command().getCall().getType().endsWith(".PlaceOrderRequest")) {
        placed = Messages.parse(OrderReply.parser(), result.reply().getBody()).getOrder();
      }
    } else if (remembered && !request.process().sdk().safeToRepeatFor(request.id()).isZero()) {
      send(request, false);
      return;
    }
    request.process().close();
    calling = false;
    callSoon();
  }
}
