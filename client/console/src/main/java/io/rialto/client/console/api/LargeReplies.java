package io.rialto.client.console.api;

import com.google.protobuf.MessageLite;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ReplyMemory;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.proto.trading.ResultCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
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
    CompletableFuture<Optional<R>> turn = new CompletableFuture<>();
    CompletableFuture<?> unused =
        read.thenAccept(reply -> giveTurn(reply, lease, turn))
            .exceptionally(
                failure -> {
                  turn.completeExceptionally(failure);
                  return null;
                });
    Predicate<R> hasRoom =
        reply -> !isAbandoned.getAsBoolean() && lease.tryAdd(parsedBytes.applyAsLong(reply));
    return turn.thenApply(
        given ->
            given
                .filter(reply -> isSmall(reply) || hasRoom.test(reply))
                .map(answer)
                .orElseGet(LargeReplies::refusal));
  }

  private static <R extends MessageLite> void giveTurn(
      R reply, ReplyMemory.Lease lease, CompletableFuture<Optional<R>> turn) {
    if (isSmall(reply)) {
      turn.complete(Optional.of(reply));
      return;
    }
    // The SDK has admitted these bytes, and stops counting them after this call.
    lease.add(reply.getSerializedSize());
    boolean isLargest = reply.getSerializedSize() >= LARGEST_BYTES_MIN;
    long endNanos =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ConsoleLimits.CALL_MILLIS_MAX);
    (isLargest ? LARGEST : LARGE)
        .execute(
            () -> {
              try (lease) {
                // Each of the largest can take a second, so a full queue would take minutes.
                boolean isOverdue = isLargest && System.nanoTime() - endNanos > 0;
                turn.complete(isOverdue ? Optional.empty() : Optional.of(reply));
              }
            });
  }

  private static boolean isSmall(MessageLite reply) {
    return reply.getSerializedSize() <= ConsoleLimits.SMALL_REPLY_BYTES;
  }
}
