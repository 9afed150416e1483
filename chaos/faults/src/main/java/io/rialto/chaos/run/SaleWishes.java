package io.rialto.chaos.run;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Holding;
import io.rialto.proto.trading.Summary;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Aims some sales at shares that the user has. The generated workload sells blindly, so that only
 * about 1% of its sell triggers would be armed. Used by the workload's one thread.
 */
final class SaleWishes {
  private final Random random;

  /** By user: the symbol of the latest sell amount that was aimed, until it is canceled. */
  private final Map<String, String> offered = new HashMap<>();

  SaleWishes(Random random) {
    this.random = random;
  }

  /**
   * The command itself, or one of its kind that is likely to succeed.
   *
   * @param account the user's as it was last read
   */
  Command aimed(Command command, Summary account) {
    return switch (command.getKind()) {
      case SELL, SET_SELL_AMOUNT -> ofOneShare(command, account);
      case SET_SELL_TRIGGER -> withSymbol(command, offered.get(command.getUser()));
      case CANCEL_SET_SELL -> withSymbol(command, offered.remove(command.getUser()));
      default -> command;
    };
  }

  private Command ofOneShare(Command command, Summary account) {
    List<Holding> held =
        account.getHoldingsList().stream().filter(holding -> holding.getAvailable() > 0).toList();
    if (held.isEmpty() || random.nextInt(RunLimits.SALES_PER_HELD_STOCK) != 0) {
      return command;
    }
    String symbol = held.get(random.nextInt(held.size())).getSymbol();
    Command.Builder sale = command.toBuilder().setSymbol(symbol).clearAmountCents().clearShares();
    if (command.getKind() == CommandKind.SELL) {
      return sale.setShares(1).build();
    }
    offered.put(command.getUser(), symbol);
    // That is one share at the highest trigger price, and more at the others.
    return sale.clearLimitCents().setAmountCents(Collections.max(RunLimits.TRIGGER_PRICES)).build();
  }

  private static Command withSymbol(Command command, String symbol) {
    return symbol == null ? command : command.toBuilder().setSymbol(symbol).build();
  }
}
