package io.rialto.chaos.bench;

import java.util.Map;

/**
 * A window of load at one rate.
 *
 * @param offeredPerSecond or {@link LoadSteps#FULL_LOAD}
 * @param quotesPerSecond upstream quote requests
 * @param cores used by each role: leader, followers (together), quotes and client
 * @param busiestThreadCores of any node, without the JIT compilers
 */
public record LoadStep(
    int offeredPerSecond,
    double servedPerSecond,
    double quotesPerSecond,
    double p50Millis,
    double p99Millis,
    Map<String, Double> cores,
    double busiestThreadCores) {

  private static final double SERVED_SHARE_MIN = 0.95;

  /** Whether the cluster kept up, within this latency. */
  public boolean meets(double p99MillisMax) {
    return servedPerSecond >= SERVED_SHARE_MIN * offeredPerSecond && p99Millis <= p99MillisMax;
  }

  public double leaderCores() {
    return cores.getOrDefault(MeasuredSystem.LEADER, 0.0);
  }
}
