package io.rialto.client.sdk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.MachineCall;
import java.security.PrivateKey;
import java.util.Optional;

/**
 * Makes the commands of the trading rules, to be {@linkplain RialtoClient#submit submitted}; {@link
 * Trader} makes and executes them in one.
 *
 * <p>Money is in cents, and symbols follow the cluster's {@link io.rialto.proto.shape.SymbolRules}.
 * Nothing is checked here: the client rejects a command of a wrong shape.
 */
public final class Commands {

  private Commands() {}

  /** Puts money into an account, which creates it. */
  public static Command add(String user, long amountCents) {
    return of(CommandKind.ADD, user).setAmountCents(amountCents).build();
  }

  /** Asks for the price of a share. */
  public static Command quote(String user, String symbol) {
    return of(CommandKind.QUOTE, user).setSymbol(symbol).build();
  }

  /** Holds as many shares as the amount buys, for 60 seconds of log time. */
  public static Command buy(String user, String symbol, long amountCents) {
    return of(CommandKind.BUY, user).setSymbol(symbol).setAmountCents(amountCents).build();
  }

  /** Buys what the latest pending buy holds. */
  public static Command commitBuy(String user) {
    return of(CommandKind.COMMIT_BUY, user).build();
  }

  /** Lets go of what the latest pending buy holds. */
  public static Command cancelBuy(String user) {
    return of(CommandKind.CANCEL_BUY, user).build();
  }

  /** Offers as many shares as make up the amount, for 60 seconds of log time. */
  public static Command sell(String user, String symbol, long amountCents) {
    return of(CommandKind.SELL, user).setSymbol(symbol).setAmountCents(amountCents).build();
  }

  /** Sells what the latest pending sell offers. */
  public static Command commitSell(String user) {
    return of(CommandKind.COMMIT_SELL, user).build();
  }

  /** Lets go of what the latest pending sell offers. */
  public static Command cancelSell(String user) {
    return of(CommandKind.CANCEL_SELL, user).build();
  }

  /**
   * Buys exactly this pending order, or is rejected. The id is the reply's {@code order}; 0 means
   * the newest.
   */
  public static Command commitBuy(String user, long order) {
    return of(CommandKind.COMMIT_BUY, user).setOrder(order).build();
  }

  /**
   * Drops exactly this pending buy, or is rejected. The id is the reply's {@code order}; 0 means
   * the newest.
   */
  public static Command cancelBuy(String user, long order) {
    return of(CommandKind.CANCEL_BUY, user).setOrder(order).build();
  }

  /**
   * Sells exactly this pending order, or is rejected. The id is the reply's {@code order}; 0 means
   * the newest.
   */
  public static Command commitSell(String user, long order) {
    return of(CommandKind.COMMIT_SELL, user).setOrder(order).build();
  }

  /**
   * Drops exactly this pending sell, or is rejected. The id is the reply's {@code order}; 0 means
   * the newest.
   */
  public static Command cancelSell(String user, long order) {
    return of(CommandKind.CANCEL_SELL, user).setOrder(order).build();
  }

  /** Begins to buy so many shares at the current price, as a pending order. */
  public static Command buyShares(String user, String symbol, long shares) {
    return of(CommandKind.BUY, user).setSymbol(symbol).setShares(shares).build();
  }

  /**
   * Places or replaces the symbol's order to buy for an amount at this price or less, atomically.
   */
  public static Command buyLimit(String user, String symbol, long amountCents, long limitCents) {
    return of(CommandKind.SET_BUY_AMOUNT, user)
        .setSymbol(symbol)
        .setAmountCents(amountCents)
        .setLimitCents(limitCents)
        .build();
  }

  /**
   * Places or replaces the symbol's order to buy so many shares at this price or less, atomically.
   */
  public static Command buySharesLimit(String user, String symbol, long shares, long limitCents) {
    return of(CommandKind.SET_BUY_AMOUNT, user)
        .setSymbol(symbol)
        .setShares(shares)
        .setLimitCents(limitCents)
        .build();
  }

  /** Begins to sell so many shares at the current price, as a pending order. */
  public static Command sellShares(String user, String symbol, long shares) {
    return of(CommandKind.SELL, user).setSymbol(symbol).setShares(shares).build();
  }

  /**
   * Places or replaces the symbol's order to sell for an amount at this price or more, atomically.
   */
  public static Command sellLimit(String user, String symbol, long amountCents, long limitCents) {
    return of(CommandKind.SET_SELL_AMOUNT, user)
        .setSymbol(symbol)
        .setAmountCents(amountCents)
        .setLimitCents(limitCents)
        .build();
  }

  /**
   * Places or replaces the symbol's order to sell so many shares at this price or more, atomically.
   */
  public static Command sellSharesLimit(String user, String symbol, long shares, long limitCents) {
    return of(CommandKind.SET_SELL_AMOUNT, user)
        .setSymbol(symbol)
        .setShares(shares)
        .setLimitCents(limitCents)
        .build();
  }

  /** Sets money aside for a buy that waits for a price. */
  public static Command setBuyAmount(String user, String symbol, long amountCents) {
    return of(CommandKind.SET_BUY_AMOUNT, user)
        .setSymbol(symbol)
        .setAmountCents(amountCents)
        .build();
  }

  /** Buys for the amount that was set aside once a share costs no more than this. */
  public static Command setBuyTrigger(String user, String symbol, long priceCents) {
    return of(CommandKind.SET_BUY_TRIGGER, user)
        .setSymbol(symbol)
        .setAmountCents(priceCents)
        .build();
  }

  /** Ends a buy that waits for a price; its money is available again. */
  public static Command cancelSetBuy(String user, String symbol) {
    return of(CommandKind.CANCEL_SET_BUY, user).setSymbol(symbol).build();
  }

  /** Says for how much money shares are to be sold once they have a price. */
  public static Command setSellAmount(String user, String symbol, long amountCents) {
    return of(CommandKind.SET_SELL_AMOUNT, user)
        .setSymbol(symbol)
        .setAmountCents(amountCents)
        .build();
  }

  /** Sells for the amount that was set once a share costs no less than this. */
  public static Command setSellTrigger(String user, String symbol, long priceCents) {
    return of(CommandKind.SET_SELL_TRIGGER, user)
        .setSymbol(symbol)
        .setAmountCents(priceCents)
        .build();
  }

  /** Ends a sell that waits for a price; its shares are available again. */
  public static Command cancelSetSell(String user, String symbol) {
    return of(CommandKind.CANCEL_SET_SELL, user).setSymbol(symbol).build();
  }

  /**
   * Notes that one user's part of the audit log is dumped; {@link RialtoClient#dumpLog} fetches it.
   *
   * @param filename the name that the audit log records
   */
  public static Command dumpLog(String user, String filename) {
    return of(CommandKind.DUMPLOG, user).setFilename(filename).build();
  }

  /**
   * The same for everyone's, which only administrators may dump.
   *
   * @param filename the name that the audit log records
   */
  public static Command dumpLog(String filename) {
    return Command.newBuilder().setKind(CommandKind.DUMPLOG).setFilename(filename).build();
  }

  /** Reads an account as a command: the audit log records it. */
  public static Command displaySummary(String user) {
    return of(CommandKind.DISPLAY_SUMMARY, user).build();
  }

  private static Command.Builder of(CommandKind kind, String user) {
    return Command.newBuilder().setKind(kind).setUser(user);
  }

  /**
   * A command of a machine that is plugged in; its reply comes in {@code Reply.body}. One user's
   * commands keep their order.
   */
  public static Command call(String user, Message request) {
    return carrying(
        user, MachineCalls.of(request), SchemaFingerprint.of(request.getDescriptorForType()));
  }

  /**
   * The same for a caller who will decode the reply as this type. Without it, a node checks the
   * reply's schema only if the request's own file declares the service.
   */
  public static Command call(String user, Message request, Descriptor reply) {
    return carrying(
        user,
        MachineCalls.of(request),
        SchemaFingerprint.of(request.getDescriptorForType(), Optional.of(reply)));
  }

  /**
   * A fact from outside, for a machine that takes those.
   *
   * @param atMillis since 1970; later than that of the last fact of this type
   * @param key Ed25519, of one of the machine's signers
   */
  public static Command fact(String user, Message fact, long atMillis, PrivateKey key) {
    return carrying(
        user,
        MachineCalls.signed(fact, atMillis, key),
        SchemaFingerprint.of(fact.getDescriptorForType()));
  }

  private static Command carrying(String user, MachineCall call, ByteString fingerprint) {
    return Command.newBuilder()
        .setUser(user)
        .setCall(call)
        .setSchemaFingerprint(fingerprint)
        .build();
  }
}
