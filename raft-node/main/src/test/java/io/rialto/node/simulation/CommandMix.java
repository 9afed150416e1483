package io.rialto.node.simulation;

import com.google.protobuf.Message;
import io.rialto.client.sdk.Commands;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.ResetAccountRequest;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.ArrayList;
import java.util.List;

/** Random well-formed commands of few users and symbols, so that they meet each other. */
final class CommandMix {
  private static final List<String> SYMBOLS = List.of("A", "BC", "XYZ");

  /** What owning shares takes comes oftener than the rest. */
  private static final List<CommandKind> KINDS =
      List.of(
          CommandKind.ADD,
          CommandKind.ADD,
          CommandKind.ADD,
          CommandKind.QUOTE,
          CommandKind.BUY,
          CommandKind.BUY,
          CommandKind.BUY,
          CommandKind.BUY,
          CommandKind.COMMIT_BUY,
          CommandKind.COMMIT_BUY,
          CommandKind.COMMIT_BUY,
          CommandKind.CANCEL_BUY,
          CommandKind.SELL,
          CommandKind.SELL,
          CommandKind.COMMIT_SELL,
          CommandKind.COMMIT_SELL,
          CommandKind.CANCEL_SELL,
          CommandKind.SET_BUY_AMOUNT,
          CommandKind.SET_BUY_AMOUNT,
          CommandKind.SET_BUY_TRIGGER,
          CommandKind.SET_BUY_TRIGGER,
          CommandKind.CANCEL_SET_BUY,
          CommandKind.SET_SELL_AMOUNT,
          CommandKind.SET_SELL_AMOUNT,
          CommandKind.SET_SELL_TRIGGER,
          CommandKind.SET_SELL_TRIGGER,
          CommandKind.CANCEL_SET_SELL,
          CommandKind.DUMPLOG,
          CommandKind.DISPLAY_SUMMARY);

  private final Chance chance;
  private final boolean hasTypedCalls;

  /** No two have the same client id; any client repeats them. */
  private final List<Command> calls = new ArrayList<>();

  CommandMix(World world) {
    chance = world.chance();
    hasTypedCalls = !world.beginsOutdated();
  }

  private Command call(String user, long number) {
    if (!calls.isEmpty() && chance.percent(30)) {
      return chance.of(calls).toBuilder().setNumber(number).build();
    }
    Message request = chance.percent(30) ? transfer("t" + number) : order("o" + number);
    if (chance.percent(10)) {
      request = administration("a" + number);
    }
    calls.add(Commands.call(user, request).toBuilder().setNumber(number).build());
    return calls.get(calls.size() - 1);
  }

  /** Only the last symbol is halted, so that the others keep trading. */
  private Message administration(String clientId) {
    String symbol = SYMBOLS.get(SYMBOLS.size() - 1);
    return chance.of(
        List.<Message>of(
            SetRulesRequest.newBuilder()
                .setStartingCashCents(9_000)
                .setFills(chance.percent(30) ? "next-price" : "latest-price")
                .build(),
            ResetAccountRequest.newBuilder().setClientId(clientId).build(),
            SplitSymbolRequest.newBuilder()
                .setClientId(clientId)
                .setSymbol(symbol)
                .setNewShares(chance.of(List.of(1, 3)))
                .setOldShares(2)
                .setPriceCents(700)
                .build(),
            SettleSymbolRequest.newBuilder()
                .setClientId(clientId)
                .setSymbol(symbol)
                .setPriceCents(700)
                .build(),
            HaltSymbolRequest.newBuilder().setSymbol(symbol).build(),
            ResumeSymbolRequest.newBuilder().setSymbol(symbol).build()));
  }

  private Message transfer(String clientId) {
    return MakeTransferRequest.newBuilder()
        .setClientId(clientId)
        .setType(chance.of(List.of("deposit", "withdrawal")))
        .setAmountCents(chance.between(1, 9_000))
        .build();
  }

  private Message order(String clientId) {
    String type = chance.of(List.of("market", "limit", "stop"));
    return PlaceOrderRequest.newBuilder()
        .setClientId(clientId)
        .setSymbol(chance.of(SYMBOLS))
        .setSide(chance.percent(70) ? "buy" : "sell")
        .setShares(chance.between(1, 3))
        .setType(type)
        .setPriceCents(type.equals("market") ? 0 : chance.between(50, 2_500))
        .setExpiresMillis(chance.percent(70) ? 0 : Weather.START_MILLIS + chance.between(0, 60_000))
        .build();
  }

  Command add(String user, long number) {
    return Command.newBuilder()
        .setKind(CommandKind.ADD)
        .setUser(user)
        .setNumber(number)
        .setAmountCents(chance.between(1_000, 50_000))
        .build();
  }

  Command next(String user, long number) {
    if (hasTypedCalls && chance.percent(25)) {
      return call(user, number);
    }
    CommandKind kind = chance.of(KINDS);
    if (kind == CommandKind.ADD) {
      return add(user, number);
    }
    Command.Builder command = Command.newBuilder().setKind(kind).setUser(user).setNumber(number);
    return switch (kind) {
      case QUOTE, CANCEL_SET_BUY, CANCEL_SET_SELL -> command.setSymbol(chance.of(SYMBOLS)).build();
      case BUY, SELL, SET_BUY_AMOUNT, SET_SELL_AMOUNT ->
          command.setSymbol(chance.of(SYMBOLS)).setAmountCents(chance.between(50, 6_000)).build();
      case SET_BUY_TRIGGER, SET_SELL_TRIGGER ->
          command.setSymbol(chance.of(SYMBOLS)).setAmountCents(chance.between(50, 2_500)).build();
      case DUMPLOG -> command.setFilename("dump").build();
      default -> command.build();
    };
  }
}
