package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.client.sdk.TradingClient;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.calls.ListOrdersRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates each kind of row that a trading cluster later deletes, and leaves nothing else behind.
 */
final class AgingLoad implements AutoCloseable {
  /** The shortest that the rules allow. Request ids are kept as long. */
  static final Duration RETENTION = Duration.ofMinutes(10);

  private static final int THREADS = 32;
  private static final int CYCLES_PER_SESSION = 50;
  private static final int CYCLES_PER_LOGIN = 200;

  /** From this many on, a new order makes the state machine read them all. */
  private static final int RESTING_ORDERS = 25;

  private static final String SYMBOL = "ABC";

  private final ClientOptions options;
  private final RialtoClient client;
  private final int accounts;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private BenchUser visitor;
  private int cycles;

  AgingLoad(ClientOptions administrator, int accounts) {
    options = administrator.withDeadline(BenchLimits.COMMAND_DEADLINE);
    client = RialtoClient.connect(options);
    this.accounts = accounts;
  }

  /** Sets the rules, and opens the accounts. */
  void prepare() throws BenchException, InterruptedException {
    visitor = BenchUser.make(options, "visitor");
    done(
        client
            .trading()
            .setRules(
                ClusterAccess.ADMINISTRATOR,
                SetRulesRequest.newBuilder()
                    .setFills("next-price")
                    .setPriceIntervalMillis(1_000)
                    .setSourceDelayMillis(1_000)
                    .setClientIdRetentionMillis(RETENTION.toMillis())
                    .build()));
    forEach(
        0,
        accounts,
        account -> {
          deposit(AccountLoader.user(account), 1_000_000_000_00L);
          for (int order = 0; order < RESTING_ORDERS; order++) {
            placeLimitOrder(AccountLoader.user(account));
          }
        });
  }

  /** Returns when so many further cycles have run. */
  void run(int count) throws BenchException, InterruptedException {
    forEach(cycles, cycles + count, this::cycle);
    cycles += count;
  }

  private void cycle(int number) throws BenchException {
    String user = AccountLoader.user(number % accounts);
    deposit(user, 1);
    done(client.trading().cancelOrder(user, placeLimitOrder(user).getId()));
    done(client.trading().placeOrder(user, order("market").build()));
    requireDone(client.request(UUID.randomUUID().toString(), Commands.add(user, 1)).join());
    if (number % CYCLES_PER_SESSION == 0) {
      try (RialtoClient session = RialtoClient.connect(options)) {
        requireDone(session.execute(Commands.add(user, 1)));
      }
    }
    if (number % CYCLES_PER_LOGIN == 0) {
      try (AccessClient access = AccessClient.connect(options.withToken(visitor.logIn(options)))) {
        AccessReply reply =
            access.call(AccessGrpc.getLogOutMethod(), LogOutRequest.getDefaultInstance());
        if (reply.getCode() != ResultCode.OK) {
          throw new BenchException("a login or its logout failed: " + reply.getMessage());
        }
      }
    }
  }

  private void deposit(String user, long cents) throws BenchException {
    done(
        client
            .trading()
            .transfer(
                user,
                MakeTransferRequest.newBuilder()
                    .setClientId(UUID.randomUUID().toString())
                    .setType("deposit")
                    .setAmountCents(cents)
                    .build()));
  }

  /** It sets a price that the simulator never reaches. */
  private Order placeLimitOrder(String user) throws BenchException {
    return done(client.trading().placeOrder(user, order("limit").setPriceCents(1).build()));
  }

  private static PlaceOrderRequest.Builder order(String type) {
    return PlaceOrderRequest.newBuilder()
        .setClientId(UUID.randomUUID().toString())
        .setSymbol(SYMBOL)
        .setSide("buy")
        .setShares(1)
        .setType(type);
  }

  /** Each list and feed of one account, by name. */
  Map<String, Read> reads() {
    String user = AccountLoader.user(0);
    TradingClient trading = client.trading();
    ListOrdersRequest orders = ListOrdersRequest.newBuilder().setUser(user).build();
    ListEventsRequest events = ListEventsRequest.newBuilder().setUser(user).build();
    String now = client.summary(user, Consistency.STRICT).join().getEventCursor();
    Map<String, Read> reads = new LinkedHashMap<>();
    reads.put("orders", () -> done(trading.orders(orders)));
    reads.put(
        "openOrders", () -> done(trading.orders(orders.toBuilder().setStatus("open").build())));
    reads.put(
        "transfers",
        () -> done(trading.transfers(ListTransfersRequest.newBuilder().setUser(user).build())));
    reads.put("firstEvents", () -> done(trading.events(events)));
    reads.put("newEvents", () -> done(trading.events(events.toBuilder().setAfter(now).build())));
    reads.put("portfolio", () -> done(trading.portfolio(user)));
    reads.put("ranking", () -> done(trading.ranking()));
    reads.put("summary", () -> requireDone(client.execute(Commands.displaySummary(user))));
    return reads;
  }

  /** A call that must succeed. */
  interface Read {
    void run() throws BenchException;
  }

  private interface Step {
    void run(int number) throws BenchException;
  }

  private void forEach(int from, int to, Step step) throws BenchException, InterruptedException {
    AtomicInteger next = new AtomicInteger(from);
    Callable<Void> work =
        () -> {
          try {
            for (int number = next.getAndIncrement();
                number < to;
                number = next.getAndIncrement()) {
              step.run(number);
            }
            return null;
          } finally {
            // A failure ends the other threads too.
            next.set(to);
          }
        };
    try {
      for (Future<Void> ended : threads.invokeAll(Collections.nCopies(THREADS, work))) {
        ended.get();
      }
    } catch (ExecutionException failed) {
      throw new BenchException(failed.getCause().getMessage());
    }
  }

  private static <T> T done(CompletableFuture<CallResult<T>> call) throws BenchException {
    CallResult<T> result = call.join();
    if (!result.isDone()) {
      throw new BenchException("a call failed: " + result.reply().getMessage());
    }
    return result.orElseThrow();
  }

  private static void requireDone(CommandResult result) throws BenchException {
    if (result.kind() != CommandResult.Kind.DONE) {
      throw new BenchException("a command failed: " + result.reply().getMessage());
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    client.abort();
  }
}
