package io.rialto.client.sdk;

/**
 * The client's estimate of log time: its own wall clock, until a leader says that this is off.
 * Thread-safe.
 */
final class ClusterClock {
  private final Scheduler local;
  private volatile long offsetMillis;

  ClusterClock(Scheduler local) {
    this.local = local;
  }

  long millis() {
    return local.wallMillis() + offsetMillis;
  }

  void set(long clusterTimeMillis) {
    offsetMillis = clusterTimeMillis - local.wallMillis();
  }
}
