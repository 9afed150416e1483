package io.rialto.node.sequencer;

import io.rialto.proto.shape.AnswerTimes;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * The operations that this node has answered since its process started, and how long they took
 * together, from their arrival on. One thread adds, any may read. The clock is read once for all
 * that are answered together.
 */
public final class AnswerFigures {
  private final LongAdder operations = new LongAdder();
  private final LongAdder nanos = new LongAdder();
  private final LongAdder priceWaitNanos = new LongAdder();
  private final AtomicLongArray byTime = new AtomicLongArray(AnswerTimes.CLASSES);
  private final AnswerCounts counts = new AnswerCounts();
  private final CallFigures calls;

  AnswerFigures(CallFigures calls) {
    this.calls = calls;
  }

  /** Counts one answer. */
  void answered(Waiting operation, ResultCode code) {
    counts.answered(operation, code);
    Command command = operation.command();
    if (command != null && command.hasCall() && !isTurnedAway(operation, code)) {
      calls.answered(
          command.getCall().getType(), false, code, System.nanoTime() - operation.arrivedNanos());
    }
  }

  /** Such a command only looked for an earlier reply, and its caller gets another code. */
  private static boolean isTurnedAway(Waiting operation, ResultCode code) {
    return operation.fault() != null
        || (operation.isLookup() && code == ResultCode.PREDECESSOR_MISSING);
  }

  void answered(List<Waiting> answered) {
    long now = System.nanoTime();
    long tookNanos = 0;
    for (Waiting operation : answered) {
      long oneNanos = now - operation.arrivedNanos();
      tookNanos += oneNanos;
      int place = AnswerTimes.of(TimeUnit.NANOSECONDS.toMicros(oneNanos));
      byTime.lazySet(place, byTime.get(place) + 1);
    }
    operations.add(answered.size());
    nanos.add(tookNanos);
  }

  void waitedForPrices(long waitedNanos) {
    priceWaitNanos.add(waitedNanos);
  }

  /** What was answered. */
  public AnswerCounts counts() {
    return counts;
  }

  /** The calls among them by method, and the queries. */
  public CallFigures calls() {
    return calls;
  }

  public long operations() {
    return operations.sum();
  }

  public long micros() {
    return TimeUnit.NANOSECONDS.toMicros(nanos.sum());
  }

  /** How many took how long, by the classes of {@link AnswerTimes}, up to the last that has any. */
  public List<Long> byTime() {
    int end = byTime.length();
    while (end > 0 && byTime.get(end - 1) == 0) {
      end--;
    }
    return IntStream.range(0, end).mapToObj(byTime::get).toList();
  }

  /** Of {@link #micros}, what was spent on waiting for prices. */
  public long priceWaitMicros() {
    return TimeUnit.NANOSECONDS.toMicros(priceWaitNanos.sum());
  }
}
