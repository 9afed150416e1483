package io.rialto.chaos.bench;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.shape.ShapeLimits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Sends orders or transfers, through {@link RialtoClient#trading} or a session. */
final class TradingTarget implements LoadTarget {

  /** Buys two million shares at the quote simulator's highest price. */
  private static final long FUNDS_CENTS = ShapeLimits.AMOUNT_CENTS_MAX;

  private final RialtoClient client;
  private final LoadPlan plan;
  private final TradingRequests requests;

  private TradingTarget(ClientOptions reached, LoadPlan plan, int number) {
    this.client = RialtoTarget.connect(reached, plan.inFlightPerClient());
    this.plan = plan;
    this.requests = new TradingRequests(plan, number);
  }

  /** Funds the accounts, and then connects one target for each client. */
  static List<LoadTarget> all(ClientOptions reached, LoadPlan plan) throws BenchException {
    int batch = BenchLimits.LOADING_IN_FLIGHT;
    try (RialtoClient client = RialtoTarget.connect(reached, batch)) {
      for (int first = 0; first < plan.users(); first += batch) {
        fund(client, IntStream.range(first, Math.min(first + batch, plan.users())));
      }
    }
    return IntStream.range(0, plan.clients())
        .<LoadTarget>mapToObj(number -> new TradingTarget(reached, plan, number))
        .toList();
  }

  private static void fund(RialtoClient client, IntStream accounts) throws BenchException {
    List<CompletableFuture<CommandResult>> deposits =
        accounts
            .mapToObj(AccountLoader::user)
            .map(user -> client.submit(Commands.add(user, FUNDS_CENTS)))
            .toList();
    for (CompletableFuture<CommandResult> deposit : deposits) {
      CommandResult result = deposit.join();
      if (result.kind() != CommandResult.Kind.DONE) {
        throw new BenchException("an account could not be funded: " + result.reply().getMessage());
      }
    }
  }

  @Override
  public int requestsInFlightMax() {
    return plan.inFlightPerClient();
  }

  @Override
  public void send(long first, int count, Consumer<CommandResult.Kind> ended) {
    if (plan.extras().usesSessions()) {
      client.submit(requests.command()).thenAccept(result -> ended.accept(result.kind()));
      return;
    }
    CompletableFuture<? extends CallResult<?>> call =
        requests.makesOrders()
            ? client.trading().placeOrder(requests.user(), requests.order())
            : client.trading().transfer(requests.user(), TradingRequests.deposit());
    // The future fails if the reply is malformed, and the load must not wait for it forever.
    call.whenComplete(
        (result, failure) ->
            ended.accept(failure == null ? result.kind() : CommandResult.Kind.UNKNOWN));
  }

  @Override
  public void close() {
    client.abort();
  }
}
