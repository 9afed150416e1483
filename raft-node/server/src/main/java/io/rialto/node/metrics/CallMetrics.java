package io.rialto.node.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.rialto.node.sequencer.CallFigures;
import io.rialto.node.sequencer.CallFigures.OfMethod;
import io.rialto.node.sequencer.ResultCategory;
import java.util.List;
import java.util.Locale;

/** Calls of a custom state machine, or trading's typed calls, by method. */
final class CallMetrics {
  private final CallFigures figures;

  CallMetrics(CallFigures figures) {
    this.figures = figures;
  }

  CounterSnapshot counts() {
    CounterSnapshot.Builder metric =
        CounterSnapshot.builder()
            .name("rialto_calls")
            .help("Calls that this node answered, by method: done, rejected, retry, unknown.");
    for (OfMethod method : figures.methods()) {
      for (ResultCategory category : ResultCategory.values()) {
        metric.dataPoint(
            CounterDataPointSnapshot.builder()
                .labels(labels(method).add("result", category.name().toLowerCase(Locale.ROOT)))
                .value((double) method.calls(category))
                .build());
      }
    }
    return metric.build();
  }

  /** A histogram has many series, so a method gets one with its first call. */
  HistogramSnapshot seconds() {
    HistogramSnapshot.Builder metric =
        HistogramSnapshot.builder()
            .name("rialto_call_seconds")
            .help("Time from a call's arrival at this node until it was answered, by method.");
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
        .labels(labels(method))
        .classicHistogramBuckets(buckets.build())
        .sum(sum)
        .build();
  }

  private static Labels labels(OfMethod method) {
    return Labels.of("method", method.name(), "type", method.isQuery() ? "query" : "command");
  }
}
