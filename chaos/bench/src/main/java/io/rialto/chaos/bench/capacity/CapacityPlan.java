package io.rialto.chaos.bench.capacity;

import io.rialto.workloads.WorkloadLimits;
import java.util.Optional;

/**
 * The deployment to plan for, and how long to measure.
 *
 * @param diskGigabytes of each node; empty for the free space here
 * @param stepSeconds the window at each rate
 */
public record CapacityPlan(
    int users,
    int commandsPerSecond,
    int p99Millis,
    int symbols,
    int heapMegabytes,
    Optional<Integer> diskGigabytes,
    int warmUpSeconds,
    int stepSeconds) {

  public CapacityPlan {
    require("--users", users, 1, WorkloadLimits.USERS_MAX);
    require("--rate", commandsPerSecond, 1, 1_000_000);
    require("--p99", p99Millis, 1, 60_000);
    require("--symbols", symbols, 1, WorkloadLimits.SYMBOLS_MAX);
    require("--disk", diskGigabytes.orElse(1), 1, 1_000_000);
    require("--warmup", warmUpSeconds, 2, 3_600);
    require("--seconds", stepSeconds, 1, 600);
  }

  private static void require(String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          option + " must be " + min + " to " + max + ", not " + value);
    }
  }
}
