package io.rialto.chaos.bench;

import io.rialto.chaos.bench.plan.LoadCommands;
import io.rialto.client.sdk.Commands;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes one client's orders or transfers, each with a new client id. Not thread-safe.
 *
 * <p>The seed chooses accounts and symbols, but not ids: a later load on the same cluster would
 * repeat them, and measure duplicates.
 */
final class TradingRequests {

  private final LoadPlan plan;
  private final SplittableRandom random;

  TradingRequests(LoadPlan plan, int client) {
    this.plan = plan;
    this.random = new SplittableRandom(plan.seed() + client);
  }

  /** A deposit of one cent. */
  static MakeTransferRequest deposit() {
    return MakeTransferRequest.newBuilder()
        .setClientId(clientId())
        .setType("deposit")
        .setAmountCents(1)
        .build();
  }

  /** A market buy of one share. */
  PlaceOrderRequest order() {
    int symbol = random.nextInt(plan.symbols());
    char[] letters = {letter(symbol / (26 * 26)), letter(symbol / 26), letter(symbol)};
    return PlaceOrderRequest.newBuilder()
        .setClientId(clientId())
        .setSide("buy")
        .setType("market")
        .setShares(1)
        .setSymbol(new String(letters))
        .build();
  }

  String user() {
    return AccountLoader.user(random.nextInt(plan.users()));
  }

  boolean makesOrders() {
    return plan.extras().commands() == LoadCommands.ORDERS;
  }

  /** The next request as a session sends it. */
  Command command() {
    return Commands.call(user(), makesOrders() ? order() : deposit());
  }

  private static char letter(int number) {
    return (char) ('A' + number % 26);
  }

  /**
   * A version 4 UUID, since a counter would compress and sort better than real ids do. {@link
   * UUID#randomUUID} would take CPU time from the nodes.
   */
  private static String clientId() {
    ThreadLocalRandom bits = ThreadLocalRandom.current();
    long high = (bits.nextLong() & ~0xF000L) | 0x4000L;
    long low = (bits.nextLong() >>> 2) | Long.MIN_VALUE;
    return new UUID(high, low).toString();
  }
}
