package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.machine.Rejection;
import io.rialto.machine.Service;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.RuleGuard;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an answer of whatever a service does. A bug that one request runs into rejects that
 * request: to halt on it would halt every node, at each start again. If it does not happen on all
 * nodes alike, the hash chain tells.
 */
final class ServiceCallGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceCallGuard.class);

  private ServiceCallGuard() {}

  /** Throws only what the store has thrown, whatever the service made of that. */
  static Answer of(Service service, Contract.Method method, PluggedRows rows, RuleGuard.Rule rule) {
    try {
      Message reply = RuleGuard.call(service, method, rule, bug -> log(method, bug));
      return Answer.done(new PluggedReply(reply.toByteString()));
    } catch (Rejection rejection) {
      return rejected(rejection);
    } finally {
      rows.requireSound();
    }
  }

  /**
   * Also rejects on an {@link Error}. In a command that halts the node, because stack and heap
   * differ between nodes; a query changes nothing, so no other node has to agree.
   */
  static Answer ofQuery(
      Service service, Contract.Method method, PluggedRows rows, RuleGuard.Rule rule) {
    try {
      return of(service, method, rows, rule);
    } catch (Error bug) {
      log(method, bug);
      return rejected(RuleGuard.failure(service, bug));
    }
  }

  /** Logging runs the exception's own code, and the log level must not decide a result. */
  private static void log(Contract.Method method, Throwable bug) {
    try {
      LOG.warn("the state machine failed at {}", method.name(), bug);
    } catch (RuntimeException unprintable) {
      LOG.warn("the state machine failed at {} with {}", method.name(), bug.getClass().getName());
    }
  }

  static Answer rejected(Rejection rejection) {
    Body reason =
        rejection.reason().isEmpty()
            ? Body.NONE
            : new PluggedReply(ByteString.copyFromUtf8(rejection.reason()));
    return Answer.rejected(Outcome.RULE_FAILED, rejection.getMessage(), reason);
  }
}
