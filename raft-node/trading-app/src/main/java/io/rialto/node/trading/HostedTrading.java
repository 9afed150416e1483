package io.rialto.node.trading;

import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.Machine;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Numbering;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.statemachine.HostedMachine;
import java.util.List;

/** Trading as a node replicates it. */
public record HostedTrading(Trading trading) implements HostedMachine {
  public HostedTrading(MachineLimits limits) {
    this(new Trading(limits));
  }

  /** With caches that fit this JVM. */
  public static HostedTrading forThisHeap() {
    return new HostedTrading(MachineLimits.ofHeap(Runtime.getRuntime().maxMemory()));
  }

  @Override
  public Decoder newDecoder() {
    return new TradingDecoder();
  }

  @Override
  public List<Contract.Method> methods() {
    return trading.calls().methods();
  }

  @Override
  public MachineMark mark() {
    return trading.mark();
  }

  @Override
  public ChassisLimits chassisLimits() {
    return trading.chassisLimits();
  }

  @Override
  public Body.Form bodyForm() {
    return trading.bodyForm();
  }

  @Override
  public Machine build(Rows rows, Numbering numbering) {
    return trading.build(rows, numbering);
  }
}
