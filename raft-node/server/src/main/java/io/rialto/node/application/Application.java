package io.rialto.node.application;

import io.rialto.node.options.IngressOptions;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.Takeovers;

/**
 * A state machine with all that a node needs to run it. It has two halves: one applies the log on
 * every replica, and also in offline tools; the other serves clients.
 */
public interface Application {

  /** The half that applies the log; always the same instance. */
  HostedMachine stateMachine();

  /**
   * Makes the half that serves clients.
   *
   * @param replica which runs this application's {@link #stateMachine}
   */
  ApplicationAdapter open(
      ReplicatedMachine replica, IngressOptions node, ApplicationOptions options);

  /**
   * Throws {@link IllegalArgumentException} if it cannot use the options. Called before the node
   * writes anything.
   */
  default void check(NodeOptions options) {}

  /** The same application, for a log with these takeovers. */
  default Application with(Takeovers known) {
    return this;
  }
}
