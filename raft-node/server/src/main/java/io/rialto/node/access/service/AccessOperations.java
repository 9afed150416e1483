package io.rialto.node.access.service;

import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Invitation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.ChangeAttempt;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.log.LoggedOperation;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Puts what callers want of users into the log, and answers with what came of it. Thread-safe. */
public final class AccessOperations {
  private static final String REPEATED =
      "this is the first reply to this request id, given again. Nothing has changed now, and any"
          + " later change stays in force";

  private final Sequencer sequencer;
  private final ReplicatedMachine machine;

  public AccessOperations(Sequencer sequencer, ReplicatedMachine machine) {
    this.machine = machine;
    this.sequencer = sequencer;
  }

  public void submit(
      Caller caller, Consumer<LoggedOperation.Builder> order, StreamObserver<AccessReply> out) {
    submit(caller, order, out, "");
  }

  /**
   * @param advice what the caller is told if it is done
   */
  void submit(
      Caller caller,
      Consumer<LoggedOperation.Builder> order,
      StreamObserver<AccessReply> out,
      String advice) {
    submit(
        caller,
        order,
        out,
        AccessReply.getDefaultInstance(),
        result -> {
          AccessReply.Builder reply =
              Replies.marked(
                  AccessReply.newBuilder(), result.reply().outcome(), result.reply().message());
          if (reply.getCodeValue() == 0) {
            reply.setMessage(result.duplicate() ? REPEATED : advice);
          }
          return reply.setLogIndex(result.reply().index()).setDuplicate(result.duplicate()).build();
        });
  }

  /**
   * @param kind of reply, for what is refused without a result
   */
  <R extends Message> void submit(
      Caller caller,
      Consumer<LoggedOperation.Builder> order,
      StreamObserver<R> out,
      R kind,
      Function<Result, R> settled) {
    ReplyTo replyTo =
        new ReplyTo() {
          @Override
          public void settled(Result result) {
            Reply reply = result.reply();
            if (result.duplicate()
                && caller.change().hasSecret()
                && reply.outcome() == Outcome.OK) {
              // This attempt's own secret was never stored.
              refuse(out, kind, Refusal.secretLost(reply.index(), adviceOnLostSecret(reply)));
            } else {
              answer(out, settled.apply(result));
            }
          }

          @Override
          public void refused(Refusal refusal) {
            refuse(out, kind, refusal);
          }
        };
    Consumer<LoggedOperation.Builder> once =
        order.andThen(logged -> addId(caller.change(), logged));
    sequencer.accept(List.of(Operations.order(caller, once, replyTo)));
  }

  private void addId(ChangeAttempt change, LoggedOperation.Builder logged) {
    if (!change.requestId().isEmpty() && machine.standing().has(Feature.CHANGE_IDS)) {
      logged.getChangeIdBuilder().setRequestId(change.requestId()).setDigest(change.digest());
    }
  }

  private static String adviceOnLostSecret(Reply first) {
    return first.body() instanceof Invitation invitation
        ? "revoke the invitation " + invitation.id() + ", and create one under a new id"
        : "ask for another under a new id, after revoking it if it is an API key";
  }

  static <R extends Message> void refuse(StreamObserver<R> out, R kind, Refusal refusal) {
    answer(out, Replies.refused(kind, refusal));
  }

  /** Tells why it came to no order. */
  public static <R extends Message> void fail(StreamObserver<R> out, R kind, Throwable failure) {
    Refusal refusal = Failures.refusal(failure);
    if (refusal == null) {
      out.onError(Failures.status(failure).asException());
    } else {
      refuse(out, kind, refusal);
    }
  }

  static <R> void answer(StreamObserver<R> out, R reply) {
    out.onNext(reply);
    out.onCompleted();
  }
}
