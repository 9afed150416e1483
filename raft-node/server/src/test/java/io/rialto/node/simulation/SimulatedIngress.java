package io.rialto.node.simulation;

import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.EventLoop;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SummaryReply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stands in for a node's gRPC services: hands calls to the real sequencer, and answers once. */
final class SimulatedIngress {
  private final World world;
  private final SimulatedNode node;
  private final Sequencer sequencer;
  private final EventLoop loop;
  private final List<Waiting> keptByFault = new ArrayList<>();

  SimulatedIngress(World world, SimulatedNode node, Sequencer sequencer, EventLoop loop) {
    this.world = world;
    this.node = node;
    this.sequencer = sequencer;
    this.loop = loop;
    node.onLeadershipChange(
        now -> {
          if (now.leading() && !keptByFault.isEmpty()) {
            sequencer.accept(List.copyOf(keptByFault));
            keptByFault.clear();
          }
        });
  }

  void command(SessionCommand sent, Consumer<Reply> answer) {
    accept(
        Operations.fault(sent),
        to -> Operations.sessionCommand(Caller.NOBODY, sent, to, System.nanoTime()),
        answer);
  }

  void request(ExecuteRequest sent, Consumer<Reply> answer) {
    accept(
        Operations.fault(sent), to -> Operations.requestCommand(Caller.NOBODY, sent, to), answer);
  }

  void resolve(ResolveRequest sent, Consumer<Reply> answer) {
    accept(Operations.fault(sent), to -> Operations.resolve(Caller.NOBODY, sent, to), answer);
  }

  void openSession(Consumer<OpenSessionReply> answer) {
    new Call(
            to -> Operations.openSession(Caller.NOBODY, to),
            result -> answer.accept(Replies.openSessionReply(result)),
            refusal -> answer.accept(Replies.openSessionReply(refusal)))
        .start();
  }

  private void accept(Refusal fault, Function<ReplyTo, Waiting> operation, Consumer<Reply> answer) {
    if (fault == null) {
      new Call(
              operation,
              result -> answer.accept(Replies.reply(result)),
              refusal -> answer.accept(Replies.reply(refusal)))
          .start();
    } else {
      answer.accept(Replies.reply(fault));
    }
  }

  /** A linearizable read of one account. */
  void strictRead(String user, Consumer<SummaryReply> answer) {
    boolean skipsBarrier = world.planted() == PlantedFault.BARRIER_SKIPPED && sequencer.leading();
    CompletableFuture<Void> barrier =
        skipsBarrier ? CompletableFuture.completedFuture(null) : sequencer.barrier();
    // In an event of its own: a future would swallow a violation.
    var unused =
        barrier.whenComplete(
            (ignored, failure) -> node.process.after(0, () -> answer.accept(read(user, failure))));
  }

  private SummaryReply read(String user, Throwable failure) {
    if (failure instanceof RefusedException refused) {
      return Replies.refusedRead(SummaryReply.getDefaultInstance(), refused.refusal(), 0);
    }
    try (var view = node.view()) {
      Summary summary = AccountReader.summary(view, user);
      SummaryReply.Builder reply =
          SummaryReply.newBuilder().setCode(ResultCode.OK).setLogIndex(view.applied().index());
      return summary == null
          ? reply.setCode(ResultCode.UNKNOWN_USER).build()
          : reply.setSummary(Replies.summary(summary)).build();
    }
  }

  /** One operation at the sequencer, watched from outside. */
  private final class Call implements ReplyTo {
    private final Function<ReplyTo, Waiting> operation;
    private final Consumer<Result> onResult;
    private final Consumer<Refusal> onRefusal;
    private boolean wasQueued;
    private boolean isAnswered;

    Call(
        Function<ReplyTo, Waiting> operation,
        Consumer<Result> onResult,
        Consumer<Refusal> onRefusal) {
      this.operation = operation;
      this.onResult = onResult;
      this.onRefusal = onRefusal;
    }

    void start() {
      sequencer.accept(List.of(operation.apply(this)));
      // Runs right after the sequencer has either queued or refused it.
      loop.execute(() -> wasQueued = !isAnswered);
    }

    @Override
    public void settled(Result result) {
      answerOnce();
      onResult.accept(result);
    }

    @Override
    public void refused(Refusal refusal) {
      answerOnce();
      if (wasQueued && refusal.code() == ResultCode.NOT_LEADER) {
        world.met(Happening.SENT_BACK_AT_LOSS_OF_LEADERSHIP);
        world.event(node.id(), "sends a waiting command back");
        if (world.planted() == PlantedFault.PARKED_SUBMITTED_LATER) {
          keptByFault.add(operation.apply(new Call(operation, result -> {}, again -> {})));
        }
      }
      onRefusal.accept(refusal);
    }

    private void answerOnce() {
      Examiner.check(!isAnswered, "%s answers an operation twice", node.id());
      isAnswered = true;
    }
  }
}
