package io.rialto.node.trading;

import com.google.protobuf.Message;
import io.rialto.node.ingress.auth.Identity;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.CallRules;
import io.rialto.node.machine.trading.DeclaredCall;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import java.util.Optional;

/** Admits trading's typed commands to the log, and answers its typed queries. Any thread. */
record TypedCalls(ReplicatedMachine machine, CallRules rules) {
  /** Null if the command may go into the log, where its permission is checked. */
  Refusal fault(MachineCall call) {
    try {
      parse(rules.command(call.getType()), call);
      return unlessUpgraded(call);
    } catch (IllegalArgumentException malformed) {
      return Refusal.invalid(malformed.getMessage());
    }
  }

  /** Throws {@link IllegalArgumentException} if the query is malformed. */
  QueryReply.Builder query(MachineCall call, Identity asker, StateView view) {
    Answer answer = answer(rules.query(call.getType()), call, asker, view);
    QueryReply.Builder reply = Replies.envelope(answer);
    return answer.body() instanceof CallReply own
        ? reply.setBody(own.bytes()).setReason(own.reason())
        : reply;
  }

  private <Q extends Message> Answer answer(
      DeclaredCall<Q> declared, MachineCall call, Identity asker, StateView view) {
    Q request = parse(declared, call);
    Optional<String> owner = declared.ownerOf(request);
    Reads.require(owner.flatMap(CommandShape::checkUser).map(Refusal::invalid).orElse(null));
    Reads.require(
        owner.isPresent() ? asker.mayRead(owner.get()) : asker.mayAdminister(call.getType()));
    Reads.require(unlessUpgraded(call));
    return declared.answer(request, view);
  }

  private static <Q extends Message> Q parse(DeclaredCall<Q> declared, MachineCall call) {
    if (!call.getSignature().isEmpty()) {
      throw new IllegalArgumentException(call.getType() + " takes no signature");
    }
    return declared.parse(call.getBody());
  }

  /**
   * No rejection, because this node may lag behind an upgrade after which the call was applied.
   * UNAVAILABLE would send the client to another node, with all of its commands.
   */
  private Refusal unlessUpgraded(MachineCall call) {
    try {
      Standing state = machine.standing();
      if (state.applied().index() == 0) {
        return Refusal.unavailable("this node has no state yet");
      }
      return state.rowForm() >= Rows.SEVENTH_FORM
          ? null
          : Refusal.overloaded(
              call.getType() + " needs storage format 7: run `rialto cluster upgrade`");
    } catch (NotOpenException installing) {
      return Refusal.unavailable(installing.getMessage());
    }
  }
}
