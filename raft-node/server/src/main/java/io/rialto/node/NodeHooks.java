package io.rialto.node;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.ops.Transport;
import io.rialto.node.raft.ratis.RaftPort;
import java.util.function.UnaryOperator;

/**
 * Where a test can watch a node and inject faults.
 *
 * @param received sees each entry before the state machine does
 * @param transport wraps the client port, and the calls to the client ports of other nodes
 */
public record NodeHooks(
    UnaryOperator<Entry> received, RaftPort raftPort, UnaryOperator<Transport> transport) {
  static final NodeHooks NONE = watching(UnaryOperator.identity());

  static NodeHooks watching(UnaryOperator<Entry> received) {
    return new NodeHooks(received, RaftPort.PLAIN, UnaryOperator.identity());
  }
}
