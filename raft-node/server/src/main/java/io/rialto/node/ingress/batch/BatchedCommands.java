package io.rialto.node.ingress.batch;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Status;
import io.rialto.node.ingress.policy.CommandPass;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The leader's short path for the Execute calls of one batch. Consecutive calls with the same token
 * share one authentication and one hand-over to the sequencer. A call that is anything but ordinary
 * is left to {@link BatchedCall}, so that the interceptors alone forward and refuse calls.
 *
 * <p>One thread at a time, apart from the replies.
 */
final class BatchedCommands {
  private static final String EXECUTE = TradingGrpc.getExecuteMethod().getFullMethodName();

  private final Function<String, Optional<CommandPass>> passes;
  private final CommandIntake intake;
  private final BatchResults results;
  private final List<Runnable> slots = new ArrayList<>();

  private String token;
  private Optional<CommandPass> pass = Optional.empty();
  private List<Waiting> admitted = new ArrayList<>();

  BatchedCommands(
      Function<String, Optional<CommandPass>> passes, CommandIntake intake, BatchResults results) {
    this.passes = passes;
    this.intake = intake;
    this.results = results;
  }

  /** Returns false, having done nothing to the call, if it cannot take this path. */
  boolean tryStart(BatchedRequest call, int position) {
    // The sequencer refuses all of a hand-over if one large request does not fit.
    if (!call.getMethod().equals(EXECUTE)
        || call.getRequest().size() > ShapeLimits.CALL_BYTES_MAX / 2) {
      return false;
    }
    if (!call.getToken().equals(token)) {
      submit();
      token = call.getToken();
      pass = passes.apply(token);
    }
    try {
      return pass.isPresent()
          && tryStart(ExecuteRequest.parseFrom(call.getRequest()), position, pass.get());
    } catch (InvalidProtocolBufferException refusedThere) {
      return false;
    }
  }

  private boolean tryStart(ExecuteRequest request, int position, CommandPass of) {
    Optional<Runnable> slot = of.takeSlot();
    if (slot.isEmpty()) {
      return false;
    }
    slots.add(slot.get());
    Answer answer = new Answer(position, of, slot.get());
    try {
      Waiting operation = intake.admit(of.identity(), request, answer);
      if (operation != null) {
        answer.comesFromResponder = true;
        admitted.add(operation);
      }
    } catch (RuntimeException e) {
      slot.get().run();
      Status status = BatchedCall.failure(EXECUTE, e);
      results.add(
          BatchedResult.newBuilder()
              .setPosition(position)
              .setStatus(status.getCode().value())
              .setDescription(status.getDescription())
              .build());
    }
    return true;
  }

  /** Hands over what has been started. Doing so before any other call keeps the batch's order. */
  void submit() {
    if (!admitted.isEmpty()) {
      intake.submit(admitted);
      admitted = new ArrayList<>();
    }
  }

  /** Frees the slots of a cancelled batch, whose commands go on. */
  void cancel() {
    slots.forEach(Runnable::run);
  }

  private final class Answer implements Consumer<Reply> {
    private final int position;
    private final CommandPass of;
    private final Runnable freeSlot;

    /** Set before the hand-over, which publishes it. */
    boolean comesFromResponder;

    Answer(int position, CommandPass of, Runnable freeSlot) {
      this.position = position;
      this.of = of;
      this.freeSlot = freeSlot;
    }

    /** The slot first, so that a caller who has the answer finds it free. */
    @Override
    public void accept(Reply reply) {
      freeSlot.run();
      results.add(
          BatchedResult.newBuilder()
              .setPosition(position)
              .setReply(of.bounded(reply).toByteString())
              .setHasRoom(of.hasRoom())
              .build());
      if (comesFromResponder) {
        intake.flushLater(results);
      }
    }
  }
}
