package io.rialto.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Of the certificate that a program presents; without one there are no such metrics. */
public final class CertificateMetrics implements MeterBinder {
  private final Supplier<Instant> end;
  private final BooleanSupplier isReloadFailed;

  /**
   * @param end of the certificate in use, which may be replaced by a later one
   */
  public CertificateMetrics(Supplier<Instant> end, BooleanSupplier isReloadFailed) {
    this.end = end;
    this.isReloadFailed = isReloadFailed;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("rialto.certificate.expiry.timestamp", () -> end.get().getEpochSecond())
        .description("When this program's certificate expires, as Unix time in seconds.")
        .baseUnit("seconds")
        .register(registry);
    Gauge.builder("rialto.certificate.reload.failed", () -> isReloadFailed.getAsBoolean() ? 1 : 0)
        .description("1 while the files of the certificate folder are refused.")
        .register(registry);
  }
}
