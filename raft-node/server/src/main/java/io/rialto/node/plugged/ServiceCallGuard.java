package io.rialto.node.plugged;

import com.google.protobuf.Message;
import io.rialto.machine.Rejection;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Answer;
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

  /** A service at work on one request. */
  interface Rule {
    Message apply(PluggedRows rows) throws Rejection;
  }

  private ServiceCallGuard() {}

  /** Throws only what the store has thrown, whatever the service made of that. */
  static Answer of(Contract.Method method, int replyBytesMax, PluggedRows rows, Rule rule) {
    try {
      return done(method, rule.apply(rows), replyBytesMax);
    } catch (Rejection rejection) {
      return rejected(rejection.getMessage());
    } catch (RuntimeException bug) {
      return failed(method, bug);
    } finally {
      rows.requireSound();
    }
  }

  /**
   * Also rejects on an {@link Error}. In a command that halts the node, because stack and heap
   * differ between nodes; a query changes nothing, so no other node has to agree.
   */
  static Answer ofQuery(Contract.Method method, PluggedRows rows, Rule rule) {
    try {
      return of(method, PluggedLimits.QUERY_REPLY_BYTES_MAX, rows, rule);
    } catch (Error bug) {
      return failed(method, bug);
    }
  }

  private static Answer failed(Contract.Method method, Throwable bug) {
    LOG.warn("the state machine failed at {}", method.name(), bug);
    // Its message depends on the JVM.
    return rejected(Contract.FAILURE + bug.getClass().getName() + "; the node's log says where");
  }

  private static Answer done(Contract.Method method, Message reply, int bytesMax) {
    if (!method.reply().getClass().isInstance(reply)) {
      return rejected(
          Contract.FAILURE
              + "its reply is no "
              + method.reply().getDescriptorForType().getFullName());
    }
    return reply.getSerializedSize() > bytesMax
        ? rejected(
            Contract.FAILURE
                + "a reply of "
                + reply.getSerializedSize()
                + " bytes is over the limit of "
                + bytesMax)
        : Answer.done(new PluggedReply(reply.toByteString()));
  }

  private static Answer rejected(String why) {
    return Answer.rejected(
        Outcome.RULE_FAILED,
        why.substring(0, Math.min(why.length(), PluggedLimits.REJECTION_LENGTH_MAX)));
  }
}
