package io.rialto.node.raft;

import com.google.protobuf.Message;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.log.ClusterLife;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.LoggedQuote;
import io.rialto.proto.log.RequestCommand;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.MachineCall;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Log entries of deposits or market orders as {@code client.trading()} sends them: without a
 * session, for random users, with random UUIDs as client ids. One thread.
 */
final class GeneratedCalls implements EntrySource {
  private static final int ENTRY_VERSION = 5;
  private static final int SYMBOLS = 20;
  private static final int IDS_MIN = 100_000;
  private static final long FUNDS_CENTS = 10_000_000_00L;
  private static final long PRICE_CENTS = 1_00;

  private final SplittableRandom random = new SplittableRandom(1);
  private final boolean areOrders;
  private final int format;
  private final int users;
  private final int operations;
  private final long retentionMillis;
  private final long millisAnEntry;
  private long millis = 1_700_000_000_000L;
  private long quotedMillis;

  /**
   * Log time runs so that {@code ids} commands take the shortest retention.
   *
   * @param operations of each entry
   * @param expire whether that is the retention, so that ids beyond those end as fast as they come
   */
  GeneratedCalls(
      boolean areOrders, int users, int operations, long ids, boolean expire, int format) {
    this.format = format;
    this.areOrders = areOrders;
    this.users = users;
    this.operations = operations;
    retentionMillis =
        expire ? MachineLimits.RETENTION_MILLIS_MIN : MachineLimits.RETENTION_MILLIS_DEFAULT;
    millisAnEntry =
        Math.max(1, MachineLimits.RETENTION_MILLIS_MIN * operations / Math.max(ids, IDS_MIN));
  }

  @Override
  public LogEntry first() {
    LogEntry.Builder entry =
        begin()
            .setLife(ClusterLife.newBuilder().setId(random.nextLong(Long.MAX_VALUE)))
            .setRowForm(format)
            .setExchangeSymbols(true);
    add(entry, "admin", SetRulesRequest.newBuilder().setClientIdRetentionMillis(retentionMillis));
    for (int user = 0; user < users; user++) {
      add(entry, "u" + user, deposit(FUNDS_CENTS));
    }
    return entry.build();
  }

  @Override
  public LogEntry next() {
    millis += millisAnEntry;
    LogEntry.Builder entry = begin();
    if (areOrders && millis - quotedMillis > MachineLimits.QUOTE_LIFE_MILLIS / 2) {
      quotedMillis = millis;
      for (int symbol = 0; symbol < SYMBOLS; symbol++) {
        entry.addQuotes(quote(symbol(symbol)));
      }
    }
    for (int made = 0; made < operations; made++) {
      add(entry, "u" + random.nextInt(users), areOrders ? order() : deposit(1));
    }
    return entry.build();
  }

  private LogEntry.Builder begin() {
    return LogEntry.newBuilder()
        .setFormatVersion(ENTRY_VERSION)
        .setServer("n1")
        .setStampMillis(millis);
  }

  private LoggedQuote.Builder quote(String symbol) {
    return LoggedQuote.newBuilder()
        .setSymbol(symbol)
        .setPriceCents(PRICE_CENTS)
        .setUser("u0")
        .setTimeMillis(millis)
        .setQuoteServerTimeMillis(millis);
  }

  private Message.Builder deposit(long cents) {
    return MakeTransferRequest.newBuilder()
        .setClientId(clientId())
        .setType("deposit")
        .setAmountCents(cents);
  }

  private Message.Builder order() {
    return PlaceOrderRequest.newBuilder()
        .setClientId(clientId())
        .setSide("buy")
        .setType("market")
        .setShares(1)
        .setSymbol(symbol(random.nextInt(SYMBOLS)));
  }

  private String clientId() {
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }

  private static String symbol(int number) {
    return "S" + (char) ('A' + number);
  }

  private static void add(LogEntry.Builder entry, String user, Message.Builder request) {
    MachineCall.Builder call =
        MachineCall.newBuilder()
            .setType(request.getDescriptorForType().getFullName())
            .setBody(request.build().toByteString());
    entry.addOperations(
        LoggedOperation.newBuilder()
            .setRequestCommand(
                RequestCommand.newBuilder()
                    .setCommand(Command.newBuilder().setUser(user).setCall(call))));
  }
}
