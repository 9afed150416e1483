package io.rialto.node;

import io.rialto.node.application.Application;
import io.rialto.node.plugged.CustomApplication;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.trading.TradingApplication;

/** Lets a test name only the state machine that its node runs. */
public final class Applications {
  private Applications() {}

  public static Application of(HostedMachine stateMachine) {
    return stateMachine instanceof Plugged custom
        ? new CustomApplication(custom)
        : new TradingApplication((HostedTrading) stateMachine);
  }
}
