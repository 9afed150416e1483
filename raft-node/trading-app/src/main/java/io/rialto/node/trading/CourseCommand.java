package io.rialto.node.trading;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.OrderTerms;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.List;

/** One of the 16 course commands. Before the log, only this class tells their kinds apart. */
record CourseCommand(Command command) implements TradingRequest {
  CourseCommand {
    command = CommandShape.normalise(command);
  }

  @Override
  public String user() {
    return command.getUser();
  }

  @Override
  public String symbol() {
    return command.getSymbol();
  }

  @Override
  public boolean needsQuote(ReplicatedMachine replica) {
    return switch (command.getKind()) {
      case QUOTE -> true;
      case BUY, SELL -> !TradingStatus.of(replica.standing()).fillsAtNextPrice();
      default -> false;
    };
  }

  /**
   * Only if its user exists and, for BUY, has the funds (trading rules, "Price"). What is due by
   * the log time counts as ended. The effect of earlier commands is estimated: each ADD succeeds,
   * and each BUY and SET_BUY_AMOUNT that is covered costs its amount.
   */
  @Override
  public boolean isWorthAQuote(List<Waiting> before, StateReader state, long logTime) {
    // An account that does not exist has less than nothing.
    long cents = AccountReader.availableCents(state, user(), logTime);
    for (Waiting earlier : before) {
      if (!earlier.isLookup() && earlier.request() instanceof CourseCommand course) {
        cents = course.centsAfter(cents);
      }
    }
    return cents >= (command.getKind() == CommandKind.BUY ? command.getAmountCents() : 0);
  }

  private long centsAfter(long cents) {
    long amount = command.getAmountCents();
    return switch (command.getKind()) {
      case ADD -> Math.max(0, cents) + amount;
      case BUY, SET_BUY_AMOUNT -> cents >= amount ? cents - amount : cents;
      default -> cents;
    };
  }

  @Override
  public boolean isOrder() {
    return false;
  }

  @Override
  public boolean mayAddOrder(ReplicatedMachine replica) {
    return switch (command.getKind()) {
      case SET_BUY_TRIGGER, SET_SELL_TRIGGER -> true;
      case SET_BUY_AMOUNT, SET_SELL_AMOUNT -> OrderTerms.areIn(command);
      default -> false;
    };
  }

  @Override
  public boolean mayAddPendingOrder() {
    return command.getKind() == CommandKind.BUY || command.getKind() == CommandKind.SELL;
  }

  @Override
  public boolean mayBuy() {
    return command.getKind() == CommandKind.BUY || command.getKind() == CommandKind.SET_BUY_AMOUNT;
  }

  @Override
  public boolean isSummary() {
    return command.getKind() == CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean searchesReceipts() {
    return false;
  }

  @Override
  public String warning(ReplicatedMachine replica) {
    return command.getKind() == CommandKind.ADD ? DepositWarning.of(user(), replica) : "";
  }
}
