package io.rialto.node.simulation;

import static io.rialto.node.simulation.Examiner.check;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.node.simulation.WaitingProgram.Route;
import io.rialto.node.simulation.WaitingProgram.Terms;
import io.rialto.node.trading.TradingLimits;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.log.PutUser;
import io.rialto.proto.trading.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Nothing fails, but Alice's calls have to wait, while Bob trades beside her. Each call gets the
 * {@link Terms} that follow from the design, and its {@link WaitingProgram} checks them.
 */
final class WaitingScenario implements Scenario {
  private static final String ALICE = "alice";
  private static final String BOB = "bob";
  private static final List<Wait> WAITS = List.of(Wait.values());
  private static final List<Route> ROUTES = List.of(Route.values());
  private static final List<Long> DEADLINES_MILLIS = List.of(3_000L, 20_000L, 60_000L, 60_000L);
  private static final long GATEWAY_DEADLINE_MILLIS = 8_000;

  /** Suffices for a call that waits for nothing. */
  private static final long PROMPT_MILLIS = 250;

  /** An attempt stays open for at least this long, and then its timestamp may be too old. */
  private static final long ATTEMPT_MILLIS =
      SequencerLimits.REQUEST_SKEW_MILLIS_MAX - SequencerLimits.DEADLINE_MARGIN_MILLIS_MAX - 1_000;

  /** After a refusal, the SDK starts no attempt this close to the deadline, or in its last 25 %. */
  private static final long RESERVE_MILLIS_MAX = 5_000;

  /** The SDK's pause after a refusal doubles up to this, and has a jitter of up to 25 %. */
  private static final long PAUSE_MILLIS_MAX = 4_000;

  /**
   * Under a rate limit, a call is refused as it is made, when a success lets it go too early, and
   * as the first of the line, and then it is done.
   */
  private static final int ATTEMPTS_UNDER_A_LIMIT = 4;

  /**
   * The leader refuses an order only in its turn. While a price takes 4 s, the SDK lets another
   * order go every 500 ms, and the last of those may be refused once for each of them.
   */
  private static final int SENT_DURING_A_LOOKUP = 8;

  private final World world;
  private final List<SimulatedNode> nodes;
  private final ClientNetwork network;
  private final Wait wait;
  private final Route route;
  private final long deadlineMillis;

  /** Alice's. Only an administrator has several, and tiers do not limit administrators. */
  private final List<String> accounts;

  private final List<String> restingOrders = new ArrayList<>();
  private GatewayClient gateway;
  private WaitingProgram alice;
  private WaitingProgram bob;
  private int done;

  /**
   * @param number consecutive ones go through every wait on every route
   */
  WaitingScenario(World world, List<SimulatedNode> nodes, ClientNetwork network, long number) {
    this.world = world;
    this.nodes = nodes;
    this.network = network;
    wait = WAITS.get(Math.floorMod(number, WAITS.size()));
    route = ROUTES.get(Math.floorMod(Math.floorDiv(number, WAITS.size()), ROUTES.size()));
    deadlineMillis =
        route == Route.GATEWAY ? GATEWAY_DEADLINE_MILLIS : world.chance().of(DEADLINES_MILLIS);
    boolean isLimited = wait == Wait.COMMAND_LIMIT || wait == Wait.LOOKUP_LIMIT;
    accounts =
        !isLimited && world.chance().percent(25) ? List.of(ALICE, "a2", "a3") : List.of(ALICE);
  }

  @Override
  public void run() {
    world.event(ALICE, wait + " by " + route + " with a deadline of " + deadlineMillis + " ms");
    prepare();
    switch (wait) {
      case SLOW_PRICES -> slowPrices();
      case SOURCE_DOWN -> sourceDown();
      case COMMAND_LIMIT -> commandLimit();
      case LOOKUP_LIMIT -> lookupLimit();
      case OVERLOAD -> overload();
      case SLOW_READS -> slowReads();
    }
    // A command that has ended as RETRY, but is still at the leader, would be applied now.
    world.weather().calm();
    pass(QuoteLimits.QUOTE_DEADLINE_MILLIS + QuoteProxies.FETCH_MILLIS_MAX);
  }

  // The waits.

  private void slowPrices() {
    int ordersMax = route == Route.GATEWAY ? world.chance().of(List.of(16, 30)) : 100;
    int orders = (int) world.chance().between(ordersMax / 2, ordersMax);
    long millis = pricesMillis(orders);
    basket(orders, forPrices(millis));
    bobTrades(true);
    finish();
  }

  private void sourceDown() {
    int orders = (int) world.chance().between(1, 30);
    world.weather().quotesDown(true);
    // A fetch that began in the outage takes its whole time to fail.
    long millis = outageMillis() + QuoteLimits.QUOTE_DEADLINE_MILLIS + pricesMillis(orders);
    basket(orders, afterPauses(1_000, !fits(millis)));
    bobTrades(false);
    finish();
  }

  private void overload() {
    world.weather().overload();
    Terms terms = afterPauses(SequencerLimits.RETRY_OVERLOADED_MILLIS, !fits(outageMillis()));
    for (long left = world.chance().between(1, 100); left > 0; left--) {
      send(0, alice.deposit(world.chance().of(accounts)), terms);
    }
    finish();
  }

  private void commandLimit() {
    int rate = world.chance().of(List.of(2, 10, 50));
    int burst = 2 * rate;
    int calls = (int) world.chance().between(100, 300);
    limit(TierLimits.newBuilder().setCommandsPerSecond(rate).setBurst(burst));
    long gapMillis = world.chance().of(List.of(0L, 0L, 5L));
    Terms terms = route == Route.GATEWAY ? new Terms(PROMPT_MILLIS, true, 1) : underALimit(0);
    for (int i = 0; i < calls; i++) {
      send(i * gapMillis, alice.deposit(ALICE), terms);
    }
    bobTrades(true);
    finish();
    checkAllowanceIsUsed(calls, burst + rate * patientMillis(PROMPT_MILLIS) / 1_000);
  }

  private void lookupLimit() {
    int rate = world.chance().of(List.of(6, 15, 60));
    int orders = (int) world.chance().between(100, 200);
    limit(TierLimits.newBuilder().setQuotesPerMinute(rate));
    boolean isSlow = world.chance().percent(50);
    world.weather().slowQuotes(isSlow);
    Terms terms = underALimit(isSlow ? SENT_DURING_A_LOOKUP : 0);
    for (int i = 0; i < orders; i++) {
      send(0, alice.order(ALICE), terms);
    }
    // Transfers wait for the prices of the orders before them, but in a session also for the rest.
    long millis = pricesMillis(rate) + pricesMillis(1);
    for (int i = 0; i < 5; i++) {
      Command transfer = alice.deposit(ALICE);
      alice.send(
          i * 1_000L, transfer, route == Route.SESSION ? terms : forPrices(millis), reply -> {});
    }
    bobTrades(true);
    finish();
    if (fits(millis)) {
      checkAllowanceIsUsed(orders, rate + rate * patientMillis(millis) / 60_000);
    }
  }

  private void slowReads() {
    long millis = world.chance().between(1_000, Math.min(deadlineMillis - 1_000, ATTEMPT_MILLIS));
    int reads = (int) world.chance().between(1, 100);
    world.weather().slowReads(millis);
    for (int i = 0; i < reads; i++) {
      alice.read(world.chance().of(accounts), millis + PROMPT_MILLIS);
    }
    bobTrades(true);
    finish();
    int attempts = world.examiner().attempts(0);
    check(attempts == reads, "%d reads take %d attempts", reads, attempts);
  }

  // What follows from the design.

  /** The leader fetches the prices of a user's next orders together. */
  private long pricesMillis(int orders) {
    int rounds = 1 + (orders - 1) / TradingLimits.LOOK_AHEAD_USER_LOOKUPS_MAX;
    long fetchMillis = world.weather().hasSlowQuotes() ? QuoteProxies.FETCH_MILLIS_MAX : 0;
    return rounds * (fetchMillis + PROMPT_MILLIS);
  }

  private long reserveMillis() {
    return Math.min(RESERVE_MILLIS_MAX, deadlineMillis / 4);
  }

  private boolean fits(long millis) {
    return millis <= deadlineMillis - reserveMillis();
  }

  /** For a call that waits for prices that come in this time. */
  private Terms forPrices(long millis) {
    if (fits(millis) && millis <= ATTEMPT_MILLIS) {
      return Terms.doneAtFirstAttempt(millis);
    }
    int attempts = (int) (1 + deadlineMillis / ATTEMPT_MILLIS);
    return untilDeadline(!fits(millis + attempts * PAUSE_MILLIS_MAX), attempts);
  }

  /** One attempt, another after each pause, and a last one just before the reserve. */
  private Terms afterPauses(long firstPauseMillis, boolean mayRetry) {
    int attempts = 1;
    for (long at = 0, pause = firstPauseMillis; fits(at); at += pause, pause *= 2) {
      pause = Math.min(pause, PAUSE_MILLIS_MAX);
      attempts++;
    }
    return untilDeadline(mayRetry, attempts);
  }

  private Terms untilDeadline(boolean mayRetry, int attemptsMax) {
    return new Terms(deadlineMillis + PROMPT_MILLIS, mayRetry, attemptsMax);
  }

  private Terms underALimit(int moreAttempts) {
    return untilDeadline(true, route == Route.GATEWAY ? 1 : ATTEMPTS_UNDER_A_LIMIT + moreAttempts);
  }

  /** For how long calls that take this long go on asking for a limit's next token. */
  private long patientMillis(long callMillis) {
    return route == Route.GATEWAY ? 0 : deadlineMillis - reserveMillis() - callMillis;
  }

  /** One token may be lost to the jitter of the last pause. */
  private void checkAllowanceIsUsed(int calls, long allowed) {
    check(
        done >= Math.min(calls, allowed - 1),
        "%d of %d calls are done, though the tier allows %d",
        done,
        calls,
        allowed);
  }

  // The calls.

  /** Orders for cold symbols, with a cancel and a transfer behind them. */
  private void basket(int orders, Terms terms) {
    for (int i = 0; i < orders; i++) {
      send(0, alice.order(world.chance().of(accounts)), terms);
    }
    send(0, alice.cancel(ALICE, restingOrders.get(0)), terms);
    send(0, alice.deposit(ALICE), terms);
  }

  private void send(long afterMillis, Command command, Terms terms) {
    alice.send(afterMillis, command, terms, reply -> done++);
  }

  /** One call after the other, none of which may notice Alice's. */
  private void bobTrades(boolean hasPrices) {
    boolean isOrder = hasPrices && fits(pricesMillis(1)) && world.chance().percent(50);
    bob.send(
        world.chance().between(0, 2_000),
        isOrder ? bob.order(BOB) : bob.deposit(BOB),
        Terms.doneAtFirstAttempt(isOrder ? pricesMillis(1) : PROMPT_MILLIS),
        reply -> {
          if (!alice.isFinished()) {
            bobTrades(hasPrices);
          }
        });
  }

  /** Ends what is wrong, perhaps after the deadline. Returns by when a call has found out. */
  private long outageMillis() {
    long millis = world.chance().between(0, deadlineMillis * 3 / 2);
    world.time().after(millis * VirtualTime.MILLIS, world.weather()::calm);
    return millis + PAUSE_MILLIS_MAX * 5 / 4 + PROMPT_MILLIS;
  }

  private void finish() {
    world
        .time()
        .runUntil(
            () -> alice.isFinished() && bob.isFinished(),
            (deadlineMillis + 20_000) * VirtualTime.MILLIS,
            () -> "a call does not end");
  }

  private void pass(long millis) {
    world.time().runFor(millis * VirtualTime.MILLIS);
  }

  // Before the wait begins.

  /** Afterwards the accounts have funds, and the clients know the leader. */
  private void prepare() {
    world.time().runUntil(() -> leader().isPresent(), 10 * VirtualTime.SECONDS, () -> "no leader");
    pass(1_000);
    alice = program(ALICE, accounts.size() > 1 ? Role.ADMINISTRATOR : Role.TRADER, 1);
    bob = program(BOB, Role.TRADER, 2);
    // A first call also finds the leader, and sets its client's clock.
    Terms first = untilDeadline(false, nodes.size() + 1);
    accounts.forEach(account -> alice.send(0, alice.deposit(account), first, reply -> {}));
    bob.send(0, bob.deposit(BOB), first, reply -> {});
    finish();
    alice.send(
        0,
        alice.restingOrder(ALICE),
        Terms.doneAtFirstAttempt(PROMPT_MILLIS),
        reply ->
            restingOrders.add(
                Messages.parse(OrderReply.parser(), reply.getBody()).getOrder().getId()));
    finish();
  }

  private WaitingProgram program(String user, Role role, long client) {
    PutUser put =
        PutUser.newBuilder()
            .setUser(user)
            .setIsNew(true)
            .setIsDisabled(false)
            .setRole(role.number())
            .setIsPremium(user.equals(BOB))
            .build();
    SimulatedIngress leader = leader().orElseThrow();
    leader.order(Caller.NOBODY, operation -> operation.setPutUser(put));
    pass(PROMPT_MILLIS);
    CompletableFuture<String> token = new CompletableFuture<>();
    leader.logIn(user, reply -> token.complete(reply.getToken()));
    world.time().runUntil(token::isDone, VirtualTime.SECONDS, () -> "no login");
    ClientOptions options = network.options(user, Duration.ofMillis(deadlineMillis));
    ClientProcess process =
        new ClientProcess(world, network, user, options.withToken(token.join()), false);
    if (route == Route.GATEWAY && gateway == null) {
      gateway = process.gateway(options);
    }
    return new WaitingProgram(
        world, wait, new WaitingProgram.Connection(route, process, gateway, token.join()), client);
  }

  /** Sets the limits of the free tier, which is Alice's. */
  private void limit(TierLimits.Builder limits) {
    leader().orElseThrow().order(Caller.NOBODY, operation -> operation.setSetTier(limits));
    pass(PROMPT_MILLIS);
  }

  private Optional<SimulatedIngress> leader() {
    return nodes.stream()
        .filter(node -> node.leadership().leading())
        .findFirst()
        .map(SimulatedNode::ingress);
  }
}
