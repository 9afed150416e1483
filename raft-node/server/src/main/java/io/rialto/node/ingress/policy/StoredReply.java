package io.rialto.node.ingress.policy;

import io.rialto.node.machine.chassis.AnswerReader;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.proto.trading.ResultCode;
import java.util.Optional;

/**
 * Replaces the rejection of an invalid request by its recorded reply, if it has one.
 *
 * <p>It reads the rows, because the log would execute a request whose id expires on the way. That
 * would skip the check of a fact's signature, or halt every node in storage format 5.
 */
record StoredReply(
    ReplicatedMachine machine, String requestId, MachineCommand command, ReplyTo caller)
    implements ReplyTo {

  @Override
  public void settled(Result result) {
    caller.settled(result);
  }

  @Override
  public void refused(Refusal refusal) {
    if (refusal.code() != ResultCode.INVALID_ARGUMENT) {
      caller.refused(refusal);
      return;
    }
    Optional<Reply> recorded;
    try (StateView view = machine.briefView()) {
      recorded = AnswerReader.replyTo(view, requestId, command, machine.blueprint().bodyForm());
    } catch (NotOpenException installing) {
      caller.refused(Refusal.unavailable(installing.getMessage()));
      return;
    }
    recorded.ifPresentOrElse(
        reply -> settled(new Result(reply, reply.outcome() != Outcome.UNKNOWN_OUTCOME, null)),
        () -> caller.refused(refusal));
  }
}
