package io.rialto.node.lifecycle;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.transport.Transport;
import java.util.function.UnaryOperator;

/**
 * Where a test can watch a node and inject faults.
 *
 * @param received sees each entry before the state machine does
 * @param transport wraps the client port, and the calls to the client ports of other nodes
 * @param store adjusts the options of the database
 */
public record NodeHooks(
    UnaryOperator<Entry> received,
    RaftPort raftPort,
    UnaryOperator<Transport> transport,
    UnaryOperator<StoreOptions> store) {
  public static final NodeHooks NONE = watching(UnaryOperator.identity());

  public NodeHooks(
      UnaryOperator<Entry> received, RaftPort raftPort, UnaryOperator<Transport> transport) {
    this(received, raftPort, transport, UnaryOperator.identity());
  }

  static NodeHooks watching(UnaryOperator<Entry> received) {
    return new NodeHooks(received, RaftPort.PLAIN, UnaryOperator.identity());
  }
}
