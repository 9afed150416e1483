package io.rialto.node.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.rialto.metrics.Metric;
import io.rialto.node.clock.Seconds;
import io.rialto.node.sequencer.CallFigures;
import io.rialto.node.sequencer.CallFigures.OfMethod;
import io.rialto.node.sequencer.ResultCategory;
import java.util.List;
import java.util.Locale;

/** Calls of a custom state machine, or trading's typed calls, by method. */
final class CallMetrics {
  private static final Metric CALLS =
      Metric.counter(
          "rialto_calls_total",
          "Calls of a custom state machine, or trading's typed calls, that this node"
              + " answered. The method is its name in the .proto file, the type is command or"
              + " query, and the result is done, rejected, retry or unknown. A query counts at the"
              + " node that answers it, a command at the leader, and each retry counts again. A"
              + " command that is malformed, or whose method the API lacks, does not count."
              + " Methods after the first 128, and queries that the API lacks, have the method"
              + " (other). After a change of the jar, the remaining methods keep their counts, and"
              + " the series of removed methods end.",
          "method",
          "type",
          "result");
  private static final Metric LATENCY =
      Metric.histogram(
          "rialto_call_seconds",
          "Latency of the calls in rialto_calls_total, from their arrival until their"
              + " answer. It includes queuing, replication, and the wait of a waiting query. The"
              + " buckets grow by a factor of four, from 1 ms to 16 s. A method gets its 11 series"
              + " with its first call.",
          "method",
          "type");

  private final CallFigures figures;

  CallMetrics(CallFigures figures) {
    this.figures = figures;
  }

  CounterSnapshot counts() {
    CounterSnapshot.Builder metric = CALLS.counterSnapshot();
    for (OfMethod method : figures.methods()) {
      for (ResultCategory category : ResultCategory.values()) {
        String result = category.name().toLowerCase(Locale.ROOT);
        metric.dataPoint(
            CounterDataPointSnapshot.builder()
                .labels(CALLS.labelled(method.name(), type(method), result))
                .value((double) method.calls(category))
                .build());
      }
    }
    return metric.build();
  }

  /** A histogram has many series, so a method gets one with its first call. */
  HistogramSnapshot seconds() {
    HistogramSnapshot.Builder metric = LATENCY.histogramSnapshot();
    for (OfMethod method : figures.methods()) {
      HistogramDataPointSnapshot point = histogram(method);
      if (point.getCount() > 0 || method.name().equals(CallFigures.OTHER)) {
        metric.dataPoint(point);
      }
    }
    return metric.build();
  }

  private static HistogramDataPointSnapshot histogram(OfMethod method) {
    // Before the counts: what is answered meanwhile must not be in the sum alone.
    double sum = Seconds.ofMicros(method.micros());
    List<Long> bounds = CallFigures.BOUNDS_MICROS;
    ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
    for (int place = 0; place < bounds.size(); place++) {
      buckets.bucket(Seconds.ofMicros(bounds.get(place)), method.callsInClass(place));
    }
    buckets.bucket(Double.POSITIVE_INFINITY, method.callsInClass(bounds.size()));
    return HistogramDataPointSnapshot.builder()
        .labels(LATENCY.labelled(method.name(), type(method)))
        .classicHistogramBuckets(buckets.build())
        .sum(sum)
        .build();
  }

  private static String type(OfMethod method) {
    return method.isQuery() ? "query" : "command";
  }
}
