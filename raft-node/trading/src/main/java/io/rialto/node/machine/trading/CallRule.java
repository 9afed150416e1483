package io.rialto.node.machine.trading;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.rows.StateReader;
import java.util.Optional;

/** What one method of calls.proto does. Stateless. */
sealed interface CallRule<Q extends Message> {
  Class<Q> requestType();

  /**
   * What the storage format must have; until it does, nodes refuse the call. A command that an
   * earlier release lacks needs a feature of a new format, because that release would halt at it.
   */
  default Feature feature() {
    return Feature.TYPED_CALLS;
  }

  /** The same for a request, which may use fields that are newer than its call. */
  default Feature feature(Q request) {
    return feature();
  }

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
    CommandKind auditedAs(Q request);

    /** The symbol that it names, in upper case; empty for none. The leader checks its form. */
    default String symbol(Q request) {
      return "";
    }

    /** Whether the leader holds it back until the log has a valid quote of its symbol. */
    default boolean needsQuote(Q request) {
      return false;
    }

    /** False if no quote would change the answer, so that the leader need not pay for one. */
    default boolean isWorthAQuote(Q request, String user, StateReader state) {
      return true;
    }

    /** Whether an earlier call has taken its client id, so that it changes nothing. */
    default boolean isIdTaken(Q request, String user, StateReader state) {
      return false;
    }

    /** Whether it may add an open order, for which the leader needs room in its heap. */
    default boolean mayAddOrder(Q request, String user, StateReader state) {
      return false;
    }

    /** Whether it concerns no account, so that its user is only a name for the audit log. */
    default boolean isOfCluster() {
      return false;
    }

    /** If true, it is rejected for a user without an account. */
    default boolean needsAccount() {
      return !isOfCluster();
    }

    /**
     * The answer if an earlier call has decided this one; changes nothing. A repeat is not audited.
     */
    default Optional<Answer> decided(Q request, Invocation call) {
      return Optional.empty();
    }

    /** Executes a permitted call. A rejection must change no balance. */
    Answer execute(Q request, Invocation call);
  }

  /** Runs on any thread of the node that is asked. */
  non-sealed interface OfQuery<Q extends Message> extends CallRule<Q> {
    Answer answer(Q request, QueryContext context);
  }
}
