package io.rialto.node.machine.trading;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.rows.StateReader;
import java.util.Optional;

/** What one method of calls.proto does. Stateless. */
sealed interface CallRule<Q extends Message> {
  Class<Q> requestType();

  /**
   * What is wrong with a request whatever the state, such as a negative amount. It keeps a command
   * out of the log.
   */
  default Optional<String> fault(Q request) {
    return Optional.empty();
  }

  /** Runs on every node, so it must be deterministic. What it throws halts them all. */
  non-sealed interface OfCommand<Q extends Message> extends CallRule<Q> {
    /** The closest of the 16 commands, because the audit log's schema requires one. */
    CommandKind auditedAs();

    /**
     * Executes a permitted call. A rejection must change nothing.
     *
     * @param number the transaction number, for events in the trail
     */
    Answer execute(Q request, Account account, long number, Trail trail);
  }

  /** Runs on any thread of the node that is asked. */
  non-sealed interface OfQuery<Q extends Message> extends CallRule<Q> {
    Answer answer(Q request, StateReader state);
  }
}
