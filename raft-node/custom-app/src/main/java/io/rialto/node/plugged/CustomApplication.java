package io.rialto.node.plugged;

import io.rialto.logging.Logging;
import io.rialto.node.application.Application;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.ApplicationOptions;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.statemachine.Takeovers;

/** A custom state machine, whose code comes in a jar. */
public record CustomApplication(Plugged stateMachine) implements Application {

  /** From now on, this process does not log the exception with which a rule rejects a command. */
  public static void logNoFailedRules() {
    Logging.logOnlyErrorsOf(ServiceCallGuard.class);
  }

  @Override
  public ApplicationAdapter open(
      ReplicatedMachine replica, IngressOptions node, ApplicationOptions options) {
    return new PluggedAdapter(stateMachine, replica);
  }

  @Override
  public CustomApplication with(Takeovers known) {
    return new CustomApplication(stateMachine.with(known));
  }

  /** As {@link Plugged#acceptingIncompatible}. */
  public CustomApplication acceptingIncompatible(String digest) {
    return new CustomApplication(stateMachine.acceptingIncompatible(digest));
  }
}
