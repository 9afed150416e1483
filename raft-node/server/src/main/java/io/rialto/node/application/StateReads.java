package io.rialto.node.application;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.Consistency;

/**
 * Runs the reads of an application's own gRPC methods on the node's read threads, within their
 * limits. Each method is to be called from the call's handler, returns at once, and ends the call
 * later. A refusal becomes a reply of the type {@code kind} if that has a result code, and
 * otherwise the call's status.
 */
public interface StateReads {

  /** How new the state must be; as in trading.proto. */
  record Freshness(Consistency consistency, long minLogIndex) {
    public static final Freshness ANY = new Freshness(Consistency.STALE, 0);
  }

  /** Reads one view. It must check the reader's rights, and throws to refuse. */
  @FunctionalInterface
  interface Read<R> {
    /**
     * Sends the call's replies.
     *
     * @param reader as the view knows them
     */
    void run(StateView view, Identity reader, Sink<R> sink);
  }

  /** Takes the replies of a read. */
  @FunctionalInterface
  interface Sink<R> {
    /** Returns false if there is no use in going on. */
    boolean send(R reply);
  }

  /**
   * A read of a few rows.
   *
   * @param subject what is read; equal for a retry, which is not run while its reply has no room
   */
  <R extends Message> void lookUp(
      Freshness freshness, MessageLite subject, R kind, StreamObserver<R> out, Read<R> read);

  /** A read of any length, which sends no faster than its caller receives. */
  <R extends Message> void scan(Freshness freshness, R kind, StreamObserver<R> out, Read<R> read);

  /** Ends the call without a read. */
  <R extends Message> void refuse(Refusal refusal, R kind, StreamObserver<R> out);
}
