package io.rialto.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Instant;
import java.util.function.Supplier;

/** When the certificate ends that a program shows; without one there is no such metric. */
public final class CertificateMetrics implements MeterBinder {
  private final Supplier<Instant> end;

  /**
   * @param end of the certificate in use, which may be replaced by a later one
   */
  public CertificateMetrics(Supplier<Instant> end) {
    this.end = end;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("rialto.certificate.expiry.timestamp", () -> end.get().getEpochSecond())
        .description("When this program's certificate ends, in seconds since 1970-01-01 UTC.")
        .baseUnit("seconds")
        .register(registry);
  }
}
