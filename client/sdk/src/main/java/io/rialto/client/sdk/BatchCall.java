package io.rialto.client.sdk;

import com.google.protobuf.ByteString;
import io.grpc.ClientCall;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.Status;
import io.rialto.client.sdk.CallBatcher.Attempt;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import java.io.ByteArrayInputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One batch on its way, which ends each of its attempts as a {@link UnaryCall} would. Loop thread
 * only.
 */
final class BatchCall extends ClientCall.Listener<BatchedResult> {

  private final Wires wires;
  private final Runnable answered;
  private final Runnable failed;
  private final SentMark mark = new SentMark();

  /** By position in the batch. */
  private final Map<Integer, Attempt<?>> open = new LinkedHashMap<>();

  /** Runs {@code answered} before each attempt's end, and {@code failed} if the batch breaks. */
  BatchCall(Wires wires, List<Attempt<?>> attempts, Runnable answered, Runnable failed) {
    this.wires = wires;
    this.answered = answered;
    this.failed = failed;
    attempts.forEach(attempt -> open.put(open.size(), attempt));
  }

  void start(String endpoint) {
    CallBatch.Builder batch = CallBatch.newBuilder().setAcceptsMore(true);
    long millis = wires.pace().attemptMax();
    for (Attempt<?> attempt : open.values()) {
      millis = Math.min(millis, attempt.millisLeft().getAsLong());
      batch.addCalls(
          BatchedRequest.newBuilder()
              .setMethod(attempt.method().getFullMethodName())
              .setToken(attempt.token())
              .setRequest(attempt.request().toByteString()));
    }
    ClientCall<CallBatch, BatchedResult> call =
        mark.newCall(
            wires.channels().anonymousTo(endpoint),
            BatchesGrpc.getRunMethod(),
            wires.deadlineAfter(millis));
    call.start(this, new Metadata());
    call.request(open.size() + 1);
    call.sendMessage(batch.build());
    call.halfClose();
    mark.cancelUnlessSentInTime(wires);
    mark.leaveTo(wires.silenceOf(endpoint));
  }

  @Override
  public void onMessage(BatchedResult first) {
    if (open.containsKey(first.getPosition()) && open.get(first.getPosition()).isCommand()) {
      wires.loop().guarded(() -> wires.setRoomAtLeader(first.getHasRoom())).run();
    }
    end(first);
    first.getMoreList().forEach(this::end);
  }

  private void end(BatchedResult result) {
    Attempt<?> attempt = open.get(result.getPosition());
    if (attempt != null) {
      end(attempt, result);
    }
  }

  /** A malformed reply throws, and gRPC then fails the batch with this attempt still open. */
  private <R> void end(Attempt<R> attempt, BatchedResult result) {
    Status status = Status.fromCodeValue(result.getStatus());
    R reply =
        result.hasReply() ? attempt.method().parseResponse(new Bytes(result.getReply())) : null;
    open.remove(result.getPosition());
    tell(
        attempt,
        UnaryCall.Answer.of(
            reply,
            result.getDescription().isEmpty()
                ? status
                : status.withDescription(result.getDescription()),
            true,
            result.getLeader()));
  }

  @Override
  public void onClose(Status closing, Metadata trailers) {
    Status status = mark.ended(closing);
    // One reply that was too large says nothing of the others. All are reads, and go again.
    boolean isUnstarted =
        ArrivingReplies.isRefusal(status)
            || status.getCode() == Status.Code.UNIMPLEMENTED
            || status.getCode() == Status.Code.INVALID_ARGUMENT;
    // A slow price or a missing connection would have failed a call that went alone, too.
    boolean isBatchAtFault = mark.isSent() && status.getCode() != Status.Code.DEADLINE_EXCEEDED;
    if (!open.isEmpty() && (isUnstarted || isBatchAtFault)) {
      failed.run();
    }
    for (Attempt<?> attempt : open.values()) {
      if (isUnstarted) {
        wires.loop().guarded(() -> attempt.alone(answered)).run();
      } else {
        tell(attempt, UnaryCall.Answer.of(null, status, mark.isSent(), ""));
      }
    }
  }

  private <R> void tell(Attempt<R> attempt, UnaryCall.Answer<R> answer) {
    wires
        .loop()
        .guarded(
            () -> {
              answered.run();
              attempt.whenDone().accept(answer);
            })
        .run();
  }

  /** Without a known length, gRPC would allocate a buffer of 4 KB for each reply. */
  private static final class Bytes extends ByteArrayInputStream implements KnownLength {
    Bytes(ByteString bytes) {
      super(bytes.toByteArray());
    }
  }
}
