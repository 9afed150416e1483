package io.rialto.node.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.rialto.metrics.Metric;
import io.rialto.node.clock.Seconds;
import io.rialto.node.sequencer.AnswerFigures;
import io.rialto.proto.shape.AnswerTimes;
import java.util.List;

/**
 * How long answers took, as a histogram. Its bounds are powers of two of microseconds, where
 * classes of {@link AnswerTimes} begin: so the counts that a node keeps anyway fit exactly.
 */
final class AnswerSeconds implements Collector {
  private static final Metric LATENCY =
      Metric.histogram(
          "rialto_answer_seconds",
          "Latency of all operations, from their arrival at this node until their answer.");

  /** From 0.128 ms to 67 s. */
  private static final int FIRST_DOUBLING = 7;

  private static final int LAST_DOUBLING = 26;

  private final AnswerFigures answered;

  AnswerSeconds(AnswerFigures answered) {
    this.answered = answered;
  }

  @Override
  public MetricSnapshot collect() {
    // Before the counts: what is answered meanwhile must not be in the sum alone.
    double sum = Seconds.ofMicros(answered.micros());
    List<Long> byTime = answered.byTime();
    ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
    int next = 0;
    for (int doubling = FIRST_DOUBLING; doubling <= LAST_DOUBLING; doubling++) {
      long boundMicros = 1L << doubling;
      long count = 0;
      while (next < byTime.size() && AnswerTimes.startMicros(next) < boundMicros) {
        count += byTime.get(next++);
      }
      buckets.bucket(Seconds.ofMicros(boundMicros), count);
    }
    long slower = byTime.subList(next, byTime.size()).stream().mapToLong(Long::longValue).sum();
    buckets.bucket(Double.POSITIVE_INFINITY, slower);
    return LATENCY
        .histogramSnapshot()
        .dataPoint(
            HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(buckets.build())
                .sum(sum)
                .build())
        .build();
  }
}
