package io.rialto.client.sdk;

import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.TradingGrpc;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A query that awaits a change, as one long poll after another. Each is retried like any other
 * read, so the wait outlasts a failover.
 */
final class WaitingQuery {
  private static final Duration WAIT_MAX = Duration.ofDays(36_500);

  private final Wires wires;
  private final ClientOptions options;
  private final QueryRead read;
  private final ResultFuture<QueryReply> result;
  private final long endNanos;

  WaitingQuery(
      Wires wires, ClientOptions options, QueryRead read, Duration wait, ResultThread thread) {
    this.wires = wires;
    this.options = options;
    this.read = read;
    result = new ResultFuture<>(thread);
    endNanos =
        wires.now() + (wait.isNegative() ? 0 : Collections.min(List.of(wait, WAIT_MAX)).toNanos());
  }

  CompletableFuture<QueryReply> start() {
    poll();
    return result;
  }

  private void poll() {
    long pollEndNanos = wires.now() + pollMillis(endNanos) * Wires.NANOS_PER_MILLI;
    wires.call(
        TradingGrpc.getQueryMethod(),
        () -> read.request().toBuilder().setWaitMillis(pollMillis(pollEndNanos)).build(),
        read::answered,
        options.deadlineNanos() + pollEndNanos - wires.now(),
        ending -> polled(Readings.queryReply(ending)));
  }

  /** Never 0, with which the node would not say whether the query awaits anything. */
  private int pollMillis(long untilNanos) {
    long leftMillis = (untilNanos - wires.now()) / Wires.NANOS_PER_MILLI + 1;
    return (int) Math.max(1, Math.min(leftMillis, ClientLimits.EVENT_WAIT_MILLIS_MAX));
  }

  private void polled(QueryReply reply) {
    if (reply.getTimedOut()
        && endNanos - wires.now() > 0
        && !result.isDone()
        && !wires.hasCallerLeft()) {
      poll();
    } else {
      result.deliver(reply);
    }
  }
}
