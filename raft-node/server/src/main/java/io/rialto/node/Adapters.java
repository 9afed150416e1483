package io.rialto.node;

import io.rialto.node.ingress.IngressOptions;
import io.rialto.node.ingress.adapter.MachineAdapter;
import io.rialto.node.ingress.adapter.PluggedAdapter;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.trading.TradingAdapter;
import io.rialto.node.trading.TradingOptions;

/** The one place where a node asks which kind of state machine it runs. */
public final class Adapters {
  private Adapters() {}

  /** A custom state machine ignores {@code trading}. */
  public static MachineAdapter of(
      ReplicatedMachine machine, IngressOptions node, TradingOptions trading) {
    return machine.blueprint() instanceof Plugged plugged
        ? new PluggedAdapter(plugged, machine)
        : new TradingAdapter(machine, node, trading);
  }
}
