package io.rialto.client.console.api;

import com.google.protobuf.MessageLite;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ReplyMemory;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.proto.trading.ResultCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Turns the replies of reads into answers. Large ones take turns, because a parsed reply is many
 * times as large as its bytes. {@link ReplyMemory} bounds their queues. Thread-safe.
 */
final class LargeReplies {

  /** Replies from this size have a thread of their own, so that no usual page waits for them. */
  private static final int LARGEST_BYTES_MIN = 131_072;

  private static final Executor LARGE = Executors.newSingleThreadExecutor(Api::daemon);
  private static final Executor LARGEST = Executors.newSingleThreadExecutor(Api::daemon);

  private LargeReplies() {}

  static JsonAnswer refusal() {
    return JsonAnswer.of(ResultCode.OVERLOADED_VALUE, ReplyMemory.REFUSAL);
  }

  /** For a read of trading, whose answer is a JSON tree. */
  static <R extends MessageLite> CompletableFuture<JsonAnswer> answer(
      ApiRequest request, CompletableFuture<R> read, Function<R, JsonAnswer> answer) {
    return answer(
        read,
        reply -> ReplyMemory.OF_PROCESS.treeBytes(reply.getSerializedSize()),
        request::isAbandoned,
        answer);
  }

  /**
   * The result's continuations, which write the JSON, run while the reply still counts.
   *
   * @param parsedBytes what the answer and its writing allocate, apart from the text
   * @param isAbandoned whether nobody waits for the answer any more
   */
  static <R extends MessageLite> CompletableFuture<JsonAnswer> answer(
      CompletableFuture<R> read,
      ToLongFunction<R> parsedBytes,
      BooleanSupplier isAbandoned,
      Function<R, JsonAnswer> answer) {
    ReplyMemory.Lease lease = ReplyMemory.OF_PROCESS.lease();
    CompletableFuture<R> turn = new CompletableFuture<>();
    CompletableFuture<?> unused =
        read.thenAccept(reply -> giveTurn(reply, lease, turn))
            .exceptionally(
                failure -> {
                  turn.completeExceptionally(failure);
                  return null;
                });
    return turn.thenApply(
        reply ->
            isSmall(reply)
                    || (!isAbandoned.getAsBoolean() && lease.tryAdd(parsedBytes.applyAsLong(reply)))
                ? answer.apply(reply)
                : refusal());
  }

  private static <R extends MessageLite> void giveTurn(
      R reply, ReplyMemory.Lease lease, CompletableFuture<R> turn) {
    if (isSmall(reply)) {
      turn.complete(reply);
      return;
    }
    // The SDK has admitted these bytes, and stops counting them after this call.
    lease.add(reply.getSerializedSize());
    (reply.getSerializedSize() < LARGEST_BYTES_MIN ? LARGE : LARGEST)
        .execute(
            () -> {
              try (lease) {
                turn.complete(reply);
              }
            });
  }

  private static boolean isSmall(MessageLite reply) {
    return reply.getSerializedSize() <= ConsoleLimits.SMALL_REPLY_BYTES;
  }
}
