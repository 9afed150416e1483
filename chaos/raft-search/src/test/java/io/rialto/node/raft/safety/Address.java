package io.rialto.node.raft.safety;

import io.rialto.node.FreePorts;
import io.rialto.node.member.AddressException;
import io.rialto.node.member.Member;
import java.util.concurrent.Semaphore;

/**
 * A node's two ports. A process that is killed frees them at once, but a node in this JVM needs a
 * while.
 */
final class Address {
  final Member.Address raft;
  final Member.Address service;

  private final Semaphore vacant = new Semaphore(1, true);

  Address(String host) {
    raft = new Member.Address(host, FreePorts.next());
    service = new Member.Address(host, FreePorts.next());
  }

  /** Blocks until the previous node here has released the ports. */
  void occupy(Trace trace) {
    vacant.acquireUninterruptibly();
    trace.await(this + " is free", this::isFree);
  }

  /** The node will not bind a port any more. */
  void leave() {
    vacant.release();
  }

  private boolean isFree() {
    try {
      raft.requireFree("--address");
      service.requireFree("--address");
      return true;
    } catch (AddressException taken) {
      return false;
    }
  }

  @Override
  public String toString() {
    return raft + "/" + service;
  }
}
