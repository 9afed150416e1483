package io.rialto.chaos.bench.scale;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * What a run is to be.
 *
 * @param quotaCores the CPU that one gateway may use
 * @param step the length of a measured window, and of a ramp
 * @param cgroup below which the quotas are made; empty for the system's root
 * @param sharesCores whether the gateways run on the same cores as everything else
 */
public record ScalePlan(
    int users,
    int gatewaysMax,
    double quotaCores,
    Duration step,
    Optional<Path> cgroup,
    boolean sharesCores) {
  static final int GATEWAYS_MIN = 2;

  public ScalePlan {
    if (users < 1 || users > 5_000) {
      throw new IllegalArgumentException("--users must be 1 to 5000");
    }
    if (gatewaysMax <= GATEWAYS_MIN || gatewaysMax > 32) {
      throw new IllegalArgumentException("--gateways must be 3 to 32");
    }
    if (!(quotaCores >= 0.01 && quotaCores <= 8)) {
      throw new IllegalArgumentException("--quota must be 0.01 to 8 cores");
    }
    if (step.toSeconds() < 10 || step.toSeconds() > 3_600) {
      throw new IllegalArgumentException("--seconds must be 10 to 3600");
    }
  }
}
