package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.proto.shape.SymbolRules;
import java.util.Optional;

/**
 * Keeps long symbols out of the log until the cluster has switched to exchange symbols, and puts
 * that switch into an entry. Used by the sequencer's thread.
 */
final class SymbolGate {
  private final ReplicatedMachine machine;
  private final SymbolRules atBootstrap;
  private boolean isSwitchDue;

  /**
   * @param atBootstrap the setting of the cluster if this node writes its first entry
   */
  SymbolGate(ReplicatedMachine machine, SymbolRules atBootstrap) {
    this.machine = machine;
    this.atBootstrap = atBootstrap;
  }

  /** This node leads, and has applied all that was acknowledged before. */
  void elected() {
    isSwitchDue =
        atBootstrap == SymbolRules.EXCHANGE
            && isTrading()
            && machine.standing().applied().index() == 0;
  }

  boolean isExchange() {
    return machine.standing().hasExchangeSymbols();
  }

  /** Has the next entry switch the cluster, or says why it cannot. */
  Optional<Refusal> requestSwitch() {
    if (!isTrading()) {
      return Optional.of(Refusal.invalid("a custom state machine has no stock symbols"));
    }
    if (machine.standing().rowForm() < Rows.SIXTH_FORM) {
      return Optional.of(
          Refusal.invalid("exchange symbols need storage format 6: ./rialto cluster upgrade"));
    }
    isSwitchDue = !isExchange();
    return Optional.empty();
  }

  void mark(EntryBuilder entry) {
    if (isSwitchDue) {
      isSwitchDue = false;
      entry.switchToExchangeSymbols();
    }
  }

  /** Whether the operation has a symbol that the applied state does not accept. */
  boolean blocks(Waiting operation) {
    String symbol = operation.command() == null ? "" : operation.command().getSymbol();
    return !symbol.isEmpty() && !SymbolRules.COURSE.accepts(symbol) && !isExchange();
  }

  /**
   * The answer to a blocked operation, to be given after a barrier. Without one, a deposed leader
   * could reject the retry of a command that its successor has applied after a switch.
   */
  Refusal refusal(Waiting operation) {
    return isExchange()
        ? Refusal.overloaded("the cluster has just switched to exchange symbols")
        : Refusal.invalid(SymbolRules.COURSE.check(operation.command().getSymbol()).orElseThrow());
  }

  private boolean isTrading() {
    return machine.blueprint() instanceof Trading;
  }
}
