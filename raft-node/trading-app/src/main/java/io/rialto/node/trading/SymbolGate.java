package io.rialto.node.trading;

import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryBuilder;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SettingGate;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.calls.Company;
import io.rialto.proto.shape.SymbolRules;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps long symbols out of the log until the cluster has switched to exchange symbols, and puts
 * that switch into an entry. It also keeps out a halt, split or settlement that has a company's
 * name for its symbol, which would succeed while the stock trades on. Used by the sequencer's
 * thread.
 */
final class SymbolGate implements SettingGate {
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

  @Override
  public void elected(Standing state) {
    isSwitchDue = atBootstrap == SymbolRules.EXCHANGE && state.applied().index() == 0;
  }

  private boolean isExchange() {
    return TradingStatus.of(machine.standing()).hasExchangeSymbols();
  }

  /** Switches the cluster to exchange symbols; fails with a {@link Refusal}. Any thread. */
  CompletableFuture<Void> switchToExchange(Sequencer sequencer) {
    return sequencer
        .barrierAfter(() -> isSwitchDue = !isExchange())
        .thenRun(
            () ->
                Reads.require(
                    isExchange()
                        ? null
                        : Refusal.unavailable("the switch was lost with its entry")));
  }

  @Override
  public void addTo(EntryBuilder entry) {
    if (isSwitchDue) {
      isSwitchDue = false;
      entry.input(0).setExchangeSymbols(true);
    }
  }

  @Override
  public Supplier<Refusal> refusalOf(Waiting operation) {
    String symbol = operation.request() instanceof TradingRequest request ? request.symbol() : "";
    if (!symbol.isEmpty() && !SymbolRules.COURSE.accepts(symbol) && !isExchange()) {
      return () -> refusal(symbol);
    }
    return operation.request() instanceof TypedCommand<?> typed && isMisnamed(typed, operation)
        ? () -> misnamed(typed, operation)
        : null;
  }

  /** A retry passes, since the list of companies may have changed after its first attempt. */
  private boolean isMisnamed(TypedCommand<?> command, Waiting operation) {
    if (command.namesake().isEmpty() || operation.isLookup()) {
      return false;
    }
    try (StateView view = machine.briefView()) {
      if (operation.isAnsweredIn(view)
          || command.isIdTaken(view)
          || PriceReader.isKnown(view, command.symbol())) {
        return false;
      }
    }
    return !machine.withMachine(chassis -> PriceReader.mayBeInUse(chassis, command.symbol()));
  }

  private Refusal misnamed(TypedCommand<?> command, Waiting operation) {
    if (!isMisnamed(command, operation)) {
      return Refusal.overloaded("the state has changed since the symbol was checked");
    }
    Company meant = command.namesake().orElseThrow();
    return Refusal.invalid(
        "no stock has the symbol "
            + command.symbol()
            + ". Did you mean "
            + meant.getSymbol()
            + " ("
            + meant.getName()
            + ")?");
  }

  private Refusal refusal(String symbol) {
    if (isExchange()) {
      return Refusal.overloaded("the cluster has just switched to exchange symbols");
    }
    String fault = SymbolRules.COURSE.check(symbol).orElseThrow();
    return Refusal.invalid(SymbolRules.withSwitchAdvice(fault));
  }
}
