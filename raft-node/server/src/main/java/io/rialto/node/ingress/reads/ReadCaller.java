package io.rialto.node.ingress.reads;

import io.grpc.Context;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.sequencer.Refusal;

/**
 * Who waits for a read.
 *
 * @param name reads of the same name wait in one line
 * @param call the context of the read's call
 */
public record ReadCaller(String name, Context call) {

  /** Of the call that this thread begins to answer. */
  public static ReadCaller current() {
    return new ReadCaller(Authentication.callerName(), Context.current());
  }

  boolean hasLeft() {
    return call.isCancelled();
  }

  /** Without this check, a queue of abandoned attempts would make their retries time out too. */
  void requirePresent() {
    Reads.require(hasLeft() ? Refusal.unavailable("the caller has left") : null);
  }
}
