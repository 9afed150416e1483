package io.rialto.node.sequencer;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.raft.StateView;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.EndSessionReply;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;

/** Turns what the machine and the ingress answer into the contract's messages. */
public final class Replies {

  private Replies() {}

  /** All of a reply but the state machine's own part. */
  public static Reply.Builder envelope(Result result) {
    io.rialto.node.machine.chassis.Reply reply = result.reply();
    return Reply.newBuilder()
        .setCode(code(reply.outcome()))
        .setMessage(reply.message())
        .setLogIndex(reply.index())
        .setTerm(reply.term())
        .setLogTimeMillis(reply.logTimeMillis())
        .setNumber(reply.number())
        .setDuplicate(result.duplicate())
        .setReason(reasonOf(reply.outcome()))
        .setRetryAfterMillis(retryAfterMillis(reply.outcome()));
  }

  /** The runtime answers that an outcome is unknown for this one reason. */
  private static String reasonOf(Outcome outcome) {
    return outcome == Outcome.UNKNOWN_OUTCOME ? RequestIds.TOO_OLD : "";
  }

  /** The machine knows no clock of ours, so the hints for what it sends back are given here. */
  private static int retryAfterMillis(Outcome outcome) {
    if (outcome == Outcome.OVERLOADED) {
      return SequencerLimits.RETRY_OVERLOADED_MILLIS;
    }
    return outcome == Outcome.PREDECESSOR_MISSING ? SequencerLimits.RETRY_SOON_MILLIS : 0;
  }

  public static Reply reply(Refusal refusal) {
    return refused(Reply.newBuilder(), refusal).build();
  }

  public static OpenSessionReply openSessionReply(Result result) {
    io.rialto.node.machine.chassis.Reply reply = result.reply();
    return OpenSessionReply.newBuilder()
        .setCode(code(reply.outcome()))
        .setMessage(reply.message())
        .setLogIndex(reply.index())
        .setTerm(reply.term())
        .setLogTimeMillis(reply.logTimeMillis())
        .setSession(reply.session())
        .build();
  }

  public static OpenSessionReply openSessionReply(Refusal refusal) {
    return refused(OpenSessionReply.newBuilder(), refusal).build();
  }

  public static EndSessionReply endSessionReply(Refusal refusal) {
    return refused(EndSessionReply.newBuilder(), refusal).build();
  }

  /** The same of a query's reply. */
  public static QueryReply.Builder envelope(Answer answer) {
    return QueryReply.newBuilder().setCode(code(answer.outcome())).setMessage(answer.message());
  }

  public static QueryReply queryReply(
      QueryReply.Builder answer, AppliedMark read, long clusterLife) {
    return answer
        .setLogIndex(read.index())
        .setTerm(read.term())
        .setLogTimeMillis(read.logTimeMillis())
        .setClusterLife(clusterLife)
        .build();
  }

  /** Sets what tells the reader which state was read, by the fields' names. */
  public static <B extends Message.Builder> B readFrom(StateView view, B reply) {
    AppliedMark read = view.applied();
    set(reply, "log_index", read.index());
    set(reply, "term", read.term());
    set(reply, "log_time_millis", read.logTimeMillis());
    set(reply, "cluster_life", ClusterLife.idIn(view));
    return reply;
  }

  /** A read's refusal, of a kind of reply, names the cluster's life. */
  @SuppressWarnings("unchecked")
  public static <R extends Message> R refusedRead(R kind, Refusal refusal, long clusterLife) {
    Message.Builder reply = refused(kind.newBuilderForType(), refusal);
    set(reply, "cluster_life", clusterLife);
    return (R) reply.build();
  }

  /** Sets what each reply of the contract has for refusals, by the fields' names. */
  public static <B extends Message.Builder> B refused(B reply, Refusal refusal) {
    set(reply, "code", refusal.code().getValueDescriptor());
    set(reply, "message", refusal.message());
    set(reply, "retry_after_millis", refusal.retryAfterMillis());
    if (refusal.leader() != null) {
      set(reply, "leader", refusal.leader());
    }
    if (reply.getDescriptorForType().findFieldByName("reason") != null) {
      set(reply, "reason", refusal.reason());
    }
    if (reply.getDescriptorForType().findFieldByName("cluster_time_millis") != null) {
      set(reply, "cluster_time_millis", refusal.clusterTimeMillis());
    }
    return reply;
  }

  /** The same, of a kind of reply. */
  @SuppressWarnings("unchecked")
  public static <R extends Message> R refused(R kind, Refusal refusal) {
    return (R) refused(kind.newBuilderForType(), refusal).build();
  }

  /** Sets what each reply has for results. */
  public static <B extends Message.Builder> B marked(B reply, Outcome outcome, String message) {
    set(reply, "code", code(outcome).getValueDescriptor());
    set(reply, "message", message);
    return reply;
  }

  private static void set(Message.Builder reply, String field, Object value) {
    reply.setField(reply.getDescriptorForType().findFieldByName(field), value);
  }

  /** The machine's outcomes have the contract's numbers. */
  public static ResultCode code(Outcome outcome) {
    return ResultCode.forNumber(outcome.number());
  }
}
